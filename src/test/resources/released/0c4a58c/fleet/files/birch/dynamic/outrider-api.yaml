# Written by Outrider: its own way to Traefik's API. Host name and password are new at each start.
http:
  routers:
    ":api:named":
      entryPoints: ["websecure", "web"]
      middlewares: [":api:local", ":api:password", ":api"]
      priority: 1000000
      rule: "Host(`486c75329c52b38318794796b21543ca16d9af72f433d5b6.outrider.invalid`)"
      service: "api@internal"
      tls: {options: ":api"}
    ":api:named:off":
      entryPoints: ["websecure", "web"]
      priority: 999999
      rule: "Host(`486c75329c52b38318794796b21543ca16d9af72f433d5b6.outrider.invalid`)"
      service: "noop@internal"
      tls: {options: ":api"}
  middlewares:
    ":api":
      compress: {}
    ":api:local":
      ipAllowList: {rejectStatusCode: 412, sourceRange: ["0:0:0:0:0:0:0:1", "127.0.0.1", "10.99.0.12", "198.51.100.12"]}
    ":api:password":
      basicAuth: {users: ["outrider:\u007bSHA\u007dG+vahoM+l3KJ49f2xuHixITDv7w="]}
tls:
  options:
    ":api":
      alpnProtocols: ["http/1.0"]
