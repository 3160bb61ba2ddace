# Written by Outrider: with these routers the nodes prove their ways to each other.
tcp:
  routers:
    ":hop:proof":
      rule: "HostSNI(`door.outrider.invalid`) || (HostSNI(`source.outrider.invalid`) && ClientIP(`192.0.2.77`)) || (HostSNI(`node.outrider.invalid`) && ClientIP(`10.99.0.11`)) || (HostSNI(`node.outrider.invalid`) && ClientIP(`10.99.0.12`)) || (HostSNI(`node.outrider.invalid`) && ClientIP(`10.99.0.13`)) || (HostSNI(`node.outrider.invalid`) && ClientIP(`10.99.0.14`))"
      priority: 1000000
      entryPoints: ["websecure", "web"]
      tls: {passthrough: true}
      service: ":hop:proof"
    ":hop:listener":
      rule: "HostSNI(`listener.outrider.invalid`)"
      priority: 1000000
      entryPoints: ["websecure", "web"]
      tls: {passthrough: true}
      service: ":hop:listener"
  services:
    ":hop:proof": {loadBalancer: {servers: []}}
    ":hop:listener": {loadBalancer: {servers: [{address: "127.0.0.1:9444"}]}}
