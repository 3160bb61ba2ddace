# Written by Outrider: while the fleet orders certificates for these names, it answers their challenges.
http:
  routers:
    ":acme:order":
      entryPoints: ["web"]
      priority: 2000000000
      rule: "PathPrefix(`/.well-known/acme-challenge/`) && (HostRegexp(`^logs[.]birch[.]example[.]org[.]?$`))"
      service: ":acme:order"
    ":acme:order:tls":
      entryPoints: ["websecure"]
      priority: 2000000000
      rule: "PathPrefix(`/.well-known/acme-challenge/`) && (HostRegexp(`^logs[.]birch[.]example[.]org[.]?$`))"
      service: ":acme:order"
      tls: {}
  services:
    ":acme:order":
      loadBalancer: {servers: [{url: "http://10.99.0.12:9191"}]}
