# Written by Outrider: its own way to Traefik's API. Host name and password are new at each start.
tls:
  options:
    ":api": {alpnProtocols: ["http/1.0"]}
http:
  middlewares:
    ":api": {compress: {}}
    ":api:local": {ipAllowList: {sourceRange: ["0:0:0:0:0:0:0:1", "127.0.0.1", "10.99.0.12", "198.51.100.12"], rejectStatusCode: 412}}
    ":api:password": {basicAuth: {users: ["outrider:{SHA}Zcmcl6S6YwVqh22Vr1QQlamT46E="]}}
  routers:
    ":api": {rule: "Host(`d0dabf24feedf27e796ef3798cbf2b45703d42161942c25f.outrider.invalid`)", tls: {options: ":api"}, priority: 1000000, service: "api@internal", middlewares: [":api:local", ":api:password", ":api"]}
    ":api:off": {rule: "Host(`d0dabf24feedf27e796ef3798cbf2b45703d42161942c25f.outrider.invalid`)", tls: {options: ":api"}, priority: 999999, service: "noop@internal"}
    ":api:named": {entryPoints: ["websecure", "web"], rule: "Host(`d0dabf24feedf27e796ef3798cbf2b45703d42161942c25f.outrider.invalid`)", tls: {options: ":api"}, priority: 1000000, service: "api@internal", middlewares: [":api:local", ":api:password", ":api"]}
    ":api:named:off": {entryPoints: ["websecure", "web"], rule: "Host(`d0dabf24feedf27e796ef3798cbf2b45703d42161942c25f.outrider.invalid`)", tls: {options: ":api"}, priority: 999999, service: "noop@internal"}
