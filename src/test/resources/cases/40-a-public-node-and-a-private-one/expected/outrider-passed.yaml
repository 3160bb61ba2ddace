# Written by Outrider: these connections are passed through to the nodes that have their names.
http:
  routers:
    ":passed:mqtt.example.org:443":
      entryPoints: ["websecure"]
      middlewares: [":passed:misdirected"]
      priority: 2
      rule: "Host(`misdirected.outrider.invalid`) || HostRegexp(`^mqtt[.]example[.]org[.]?$`)"
      service: "noop@internal"
      tls: {}
  middlewares:
    ":passed:misdirected":
      ipAllowList: {rejectStatusCode: 421, sourceRange: ["192.0.2.77"]}
tcp:
  routers:
    ":passed:mqtt.example.org:443":
      entryPoints: ["websecure"]
      middlewares: [":passed:private"]
      priority: 1
      rule: "HostSNI(`mqtt.example.org`)"
      service: ":passed:to:10.8.0.2:443"
      tls: {passthrough: true}
  services:
    ":passed:closed:0":
      loadBalancer: {servers: []}
    ":passed:to:10.8.0.2:443":
      loadBalancer: {proxyProtocol: {version: 2}, servers: [{address: "10.8.0.2:443"}]}
  middlewares:
    ":passed:private":
      ipAllowList: {sourceRange: ["10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "100.64.0.0/10", "127.0.0.0/8", "fc00::/7", "::1", "203.0.113.1"]}
