# Written by Outrider while the fleet orders certificates for these names.
http:
  routers:
    ":acme:order":
      rule: "PathPrefix(`/.well-known/acme-challenge/`) && (HostRegexp(`lost.example.net`) || HostRegexp(`shop.example.net`))"
      priority: 2000000000
      entryPoints: ["web"]
      service: ":acme:order"
    ":acme:order:tls":
      rule: "PathPrefix(`/.well-known/acme-challenge/`) && (HostRegexp(`lost.example.net`) || HostRegexp(`shop.example.net`))"
      priority: 2000000000
      entryPoints: ["websecure"]
      service: ":acme:order"
      tls: {}
  services:
    ":acme:order":
      loadBalancer:
        servers: [{url: "http://10.99.0.12:9191"}]
