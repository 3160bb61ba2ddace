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
      priority: 1
      rule: "HostSNI(`mqtt.example.org`)"
      service: ":passed:closed:0"
      tls: {passthrough: true}
  services:
    ":passed:closed:0":
      loadBalancer: {servers: []}
