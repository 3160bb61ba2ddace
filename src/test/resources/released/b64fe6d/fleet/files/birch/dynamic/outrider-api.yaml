# Written by Outrider: its own way to Traefik's API. Host name and password are new at each start.
http:
  routers:
    ":api:named":
      entryPoints: ["websecure", "web"]
      middlewares: [":api:local", ":api:password", ":api"]
      priority: 1000000
      rule: "Host(`c7cab19c287588c3ed76071b7f5bfe3fe1ce91a4d4453845.outrider.invalid`)"
      service: "api@internal"
      tls: {options: ":api"}
    ":api:named:off":
      entryPoints: ["websecure", "web"]
      priority: 999999
      rule: "Host(`c7cab19c287588c3ed76071b7f5bfe3fe1ce91a4d4453845.outrider.invalid`)"
      service: "noop@internal"
      tls: {options: ":api"}
  middlewares:
    ":api":
      compress: {}
    ":api:local":
      ipAllowList: {rejectStatusCode: 412, sourceRange: ["0:0:0:0:0:0:0:1", "127.0.0.1", "10.99.0.12", "198.51.100.12"]}
    ":api:password":
      basicAuth: {users: ["outrider:\u007bSHA\u007d+r6F4mkKm1s1Ev05AlBWIPAW/yI="]}
tls:
  options:
    ":api":
      alpnProtocols: ["http/1.0"]
