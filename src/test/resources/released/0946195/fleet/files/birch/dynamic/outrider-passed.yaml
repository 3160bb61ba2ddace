# Written by Outrider: these connections are passed through to the nodes that have their names.
tcp:
  routers:
    ":passed:store.example.org:443":
      rule: "HostSNI(`store.example.org`)"
      priority: 1
      entryPoints: ["websecure"]
      tls: {passthrough: true}
      service: ":passed:to:10.99.0.11:443"
    ":passed:vault.example.org:443":
      rule: "HostSNI(`vault.example.org`)"
      priority: 1
      entryPoints: ["websecure"]
      tls: {passthrough: true}
      service: ":passed:closed:0"
    ":passed:proof:443":
      rule: "HostSNI(`port-443.outrider.invalid`) || (HostSNI(`source.outrider.invalid`) && ClientIP(`192.0.2.77`))"
      priority: 1000000
      entryPoints: ["websecure"]
      tls: {passthrough: true}
      service: ":passed:closed:0"
  services:
    ":passed:closed:0": {loadBalancer: {servers: []}}
    ":passed:to:10.99.0.11:443": {loadBalancer: {proxyProtocol: {version: 2}, servers: [{address: "10.99.0.11:443"}]}}
http:
  routers:
    ":passed:store.example.org:443":
      rule: "Host(`misdirected.outrider.invalid`) || HostRegexp(`^store[.]example[.]org[.]?$`)"
      priority: 2
      entryPoints: ["websecure"]
      tls: {}
      middlewares: [":passed:misdirected"]
      service: "noop@internal"
  middlewares:
    ":passed:misdirected": {ipAllowList: {sourceRange: ["192.0.2.77"], rejectStatusCode: 421}}
