# Written by Outrider: its own way to Traefik's API. Host name and password are new at each start.
http:
  routers:
    ":api:named":
      entryPoints: ["websecure", "web"]
      middlewares: [":api:local", ":api:password", ":api"]
      priority: 1000000
      rule: "Host(`7602a87ba413d0a69107fa2a5f47a72075c70935cdaf986d.outrider.invalid`)"
      service: "api@internal"
      tls: {options: ":api"}
    ":api:named:off":
      entryPoints: ["websecure", "web"]
      priority: 999999
      rule: "Host(`7602a87ba413d0a69107fa2a5f47a72075c70935cdaf986d.outrider.invalid`)"
      service: "noop@internal"
      tls: {options: ":api"}
  middlewares:
    ":api":
      compress: {}
    ":api:local":
      ipAllowList: {rejectStatusCode: 412, sourceRange: ["0:0:0:0:0:0:0:1", "127.0.0.1", "10.99.0.12", "198.51.100.12"]}
    ":api:password":
      basicAuth: {users: ["outrider:\u007bSHA\u007dMr1H1E99lq8KHxUgDC/RrUz1OT4="]}
tls:
  options:
    ":api":
      alpnProtocols: ["http/1.0"]
