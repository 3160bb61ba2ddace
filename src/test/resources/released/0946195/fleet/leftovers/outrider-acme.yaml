# Written by Outrider: challenges of HTTP-01 are answered for all nodes.
http:
  routers:
    ":acme":
      rule: "PathPrefix(`/.well-known/acme-challenge/`) && !HeaderRegexp(`X-Outrider-Challenge`, `.`)"
      priority: 1000000
      entryPoints: ["web"]
      service: ":acme"
    ":acme:here":
      rule: "PathPrefix(`/.well-known/acme-challenge/`) && Header(`X-Outrider-Challenge`, `traefik`)"
      priority: 1000000
      entryPoints: ["web"]
      service: "acme-http@internal"
  services:
    ":acme":
      failover: {service: ":acme:all", fallback: "acme-http@internal"}
    ":acme:all":
      loadBalancer:
        servers: [{url: "http://10.99.0.13:9190"}]
        healthCheck: {path: "/ping", interval: "3s", timeout: "2s"}
