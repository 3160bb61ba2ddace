# Written by Outrider: challenges of HTTP-01 are answered for all nodes.
http:
  routers:
    ":acme":
      entryPoints: ["web"]
      priority: 1000000
      rule: "PathPrefix(`/.well-known/acme-challenge/`) && !(HeaderRegexp(`X-Outrider-Challenge`, `.`) && HeaderRegexp(`Proxy-Authenticate`, `^Outrider `))"
      service: ":acme"
    ":acme:here":
      entryPoints: ["web"]
      priority: 1000000
      rule: "PathPrefix(`/.well-known/acme-challenge/`) && Header(`X-Outrider-Challenge`, `traefik`) && HeaderRegexp(`Proxy-Authenticate`, `^Outrider `)"
      service: "acme-http@internal"
  services:
    ":acme":
      failover: {fallback: "acme-http@internal", service: ":acme:all"}
    ":acme:all":
      loadBalancer: {healthCheck: {interval: "3s", path: "/ping", timeout: "2s"}, servers: [{url: "http://10.99.0.13:9190"}]}
