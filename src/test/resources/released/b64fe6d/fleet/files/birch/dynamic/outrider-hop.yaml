# Written by Outrider: with these routers the nodes prove their ways to each other.
tcp:
  routers:
    ":hop:proof":
      entryPoints: ["websecure", "web"]
      priority: 1000000
      rule: "HostSNI(`door.outrider.invalid`) || (HostSNI(`source.outrider.invalid`) && ClientIP(`192.0.2.77`)) || (HostSNI(`node.outrider.invalid`) && ClientIP(`10.99.0.11`)) || (HostSNI(`node.outrider.invalid`) && ClientIP(`10.99.0.12`)) || (HostSNI(`node.outrider.invalid`) && ClientIP(`10.99.0.13`)) || (HostSNI(`node.outrider.invalid`) && ClientIP(`10.99.0.14`))"
      service: ":hop:proof"
      tls: {passthrough: true}
    ":hop:listener":
      entryPoints: ["websecure", "web"]
      priority: 1000000
      rule: "HostSNI(`listener.outrider.invalid`)"
      service: ":hop:listener"
      tls: {passthrough: true}
  services:
    ":hop:proof":
      loadBalancer: {servers: []}
    ":hop:listener":
      loadBalancer: {servers: [{address: "127.0.0.1:9444"}]}
