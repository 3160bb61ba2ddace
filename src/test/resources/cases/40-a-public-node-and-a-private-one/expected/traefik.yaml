

# Rendered by Outrider from the http services of the registry (builtin:traefik-http). Edited by hand it is left alone
# until "outrider render --force".
# yaml-language-server: $schema=https://www.schemastore.org/traefik-v3-file-provider.json
http:
  routers:
    # Runs on other nodes: their labels say so.
    "blog.example.org":
      rule: "((HostRegexp(`^blog[.]example[.]org[.]?$`)) && !((Header(`X-Outrider-Hop`, `1`) || Header(`X-Outrider-Hop`, `2`)) && (Header(`X-Outrider-For`, `blog.example.org`) || !HeaderRegexp(`X-Outrider-For`, `.`)) && (HeaderRegexp(`Proxy-Authenticate`, `^Outrider `) || HeaderRegexp(`X-Outrider-Node`, `^(3b23066e1cc2|9428c1274bf1|7f7694b50b49)$`) || ClientIP(`10.8.0.2`) || ClientIP(`10.8.0.3`)))) && (Host(`default.outrider.invalid`) || !Host(`default.outrider.invalid`))"
      service: "blog.example.org"
      middlewares: [":retry:haproxy", ":hop1:blog.example.org"]
      priority: 23
      entryPoints: ["websecure"]
      tls: {}
    "blog.example.org:again":
      rule: "((HostRegexp(`^blog[.]example[.]org[.]?$`)) && Header(`X-Outrider-Hop`, `1`) && (Header(`X-Outrider-For`, `blog.example.org`) || !HeaderRegexp(`X-Outrider-For`, `.`)) && (HeaderRegexp(`Proxy-Authenticate`, `^Outrider `) || HeaderRegexp(`X-Outrider-Node`, `^(3b23066e1cc2|9428c1274bf1|7f7694b50b49)$`) || ClientIP(`10.8.0.2`) || ClientIP(`10.8.0.3`))) && (Host(`default.outrider.invalid`) || !Host(`default.outrider.invalid`))"
      service: "blog.example.org"
      middlewares: [":retry:haproxy", ":hop2:blog.example.org"]
      priority: 23
      entryPoints: ["websecure"]
      tls: {}
    "blog.example.org:absent":
      rule: "((HostRegexp(`^blog[.]example[.]org[.]?$`)) && Header(`X-Outrider-Hop`, `2`) && (Header(`X-Outrider-For`, `blog.example.org`) || !HeaderRegexp(`X-Outrider-For`, `.`)) && (HeaderRegexp(`Proxy-Authenticate`, `^Outrider `) || HeaderRegexp(`X-Outrider-Node`, `^(3b23066e1cc2|9428c1274bf1|7f7694b50b49)$`) || ClientIP(`10.8.0.2`) || ClientIP(`10.8.0.3`))) && (Host(`default.outrider.invalid`) || !Host(`default.outrider.invalid`))"
      service: "noop@internal"
      priority: 23
      entryPoints: ["websecure"]
      tls: {}
    # Runs on other nodes: their labels say so.
    "photos.example.org":
      rule: "((HostRegexp(`^photos[.]example[.]org[.]?$`)) && !((Header(`X-Outrider-Hop`, `1`) || Header(`X-Outrider-Hop`, `2`)) && (Header(`X-Outrider-For`, `photos.example.org`) || !HeaderRegexp(`X-Outrider-For`, `.`)) && (HeaderRegexp(`Proxy-Authenticate`, `^Outrider `) || HeaderRegexp(`X-Outrider-Node`, `^(3b23066e1cc2|9428c1274bf1|7f7694b50b49)$`) || ClientIP(`10.8.0.2`) || ClientIP(`10.8.0.3`)))) && (Host(`default.outrider.invalid`) || !Host(`default.outrider.invalid`))"
      service: "photos.example.org"
      middlewares: [":retry", ":hop1:photos.example.org"]
      priority: 25
      entryPoints: ["websecure"]
      tls: {}
    "photos.example.org:again":
      rule: "((HostRegexp(`^photos[.]example[.]org[.]?$`)) && Header(`X-Outrider-Hop`, `1`) && (Header(`X-Outrider-For`, `photos.example.org`) || !HeaderRegexp(`X-Outrider-For`, `.`)) && (HeaderRegexp(`Proxy-Authenticate`, `^Outrider `) || HeaderRegexp(`X-Outrider-Node`, `^(3b23066e1cc2|9428c1274bf1|7f7694b50b49)$`) || ClientIP(`10.8.0.2`) || ClientIP(`10.8.0.3`))) && (Host(`default.outrider.invalid`) || !Host(`default.outrider.invalid`))"
      service: "photos.example.org"
      middlewares: [":retry", ":hop2:photos.example.org"]
      priority: 25
      entryPoints: ["websecure"]
      tls: {}
    "photos.example.org:absent":
      rule: "((HostRegexp(`^photos[.]example[.]org[.]?$`)) && Header(`X-Outrider-Hop`, `2`) && (Header(`X-Outrider-For`, `photos.example.org`) || !HeaderRegexp(`X-Outrider-For`, `.`)) && (HeaderRegexp(`Proxy-Authenticate`, `^Outrider `) || HeaderRegexp(`X-Outrider-Node`, `^(3b23066e1cc2|9428c1274bf1|7f7694b50b49)$`) || ClientIP(`10.8.0.2`) || ClientIP(`10.8.0.3`))) && (Host(`default.outrider.invalid`) || !Host(`default.outrider.invalid`))"
      service: "noop@internal"
      priority: 25
      entryPoints: ["websecure"]
      tls: {}
    ":catchall":
      rule: "Host(`inherited.outrider.invalid`) || HostRegexp(`^(.+)$`)"
      priority: 1
      service: "noop@internal"
      middlewares: [":strip-www", ":to-https"]
      entryPoints: ["web"]
    ":catchall:https":
      rule: "Host(`default.outrider.invalid`) || HostRegexp(`^(.+)$`)"
      priority: 1
      service: "noop@internal"
      middlewares: [":strip-www"]
      entryPoints: ["websecure"]
      tls: {}
  services:
    "blog.example.org":
      loadBalancer:
        serversTransport: ":haproxy"
        servers:
          - {url: "http://127.0.0.1:9444", weight: 1}
    "photos.example.org":
      loadBalancer:
        serversTransport: ":hosts"
        servers: []
  middlewares:
    # Asks another server when one refuses the connection, until a check has noticed. Often, because each attempt may meet
    # the same one again; a request that was sent is never sent twice.
    ":retry":
      retry:
        attempts: 8
        initialInterval: "10ms"
    # Waits about five seconds for a HAProxy that restarts. Traefik asks it by HTTP/1.1, so this holds for gRPC too.
    ":retry:haproxy":
      retry:
        attempts: 36
        initialInterval: "100ms"
    ":strip-www":
      redirectRegex:
        regex: '^(http|https)?://www\.(.+)$'
        replacement: '${1}://${2}'
        permanent: false
    ":to-https":
      redirectScheme:
        scheme: https
        permanent: false
    # For your own routers. It goes when a file of yours defines this name.
    "strip-www":
      redirectRegex:
        regex: '^(http|https)?://www\.(.+)$'
        replacement: '${1}://${2}'
        permanent: false
    # For your own routers. It goes when a file of yours defines this name.
    "http-to-https-redirect-simple":
      redirectScheme:
        scheme: https
        permanent: false
    ":hop1:blog.example.org":
      headers:
        customRequestHeaders:
          X-Outrider-Hop: "1"
          X-Outrider-For: "blog.example.org"
          X-Outrider-List: "visitor"
          X-Outrider-To: "the-key-of-this-node/outrider:hop:node:node2:https/outrider:hop:pool:https:"
    ":hop2:blog.example.org":
      headers:
        customRequestHeaders:
          X-Outrider-Hop: "2"
          X-Outrider-To: "the-key-of-this-node/outrider:hop:node:node2:https/outrider:hop:pool:https:"
    ":hop1:photos.example.org":
      headers:
        customRequestHeaders:
          X-Outrider-Hop: "1"
          X-Outrider-For: "photos.example.org"
          X-Outrider-List: ""
          X-Outrider-Node: "3b23066e1cc2"
    ":hop2:photos.example.org":
      headers:
        customRequestHeaders:
          X-Outrider-Hop: "2"
          X-Outrider-List: ""
          X-Outrider-Node: "3b23066e1cc2"
  serversTransports:
    # A host that has died answers nothing at all: the retry is to go on to the next one, long before Traefik's own 30 s.
    ":hosts":
      maxIdleConnsPerHost: 200
      forwardingTimeouts: {dialTimeout: "500ms"}
    # The first request of a connection to HAProxy always costs a handshake with the other node, so a crowd's connections are kept.
    # A dead HAProxy refuses at once, and a short timeout would only fail the clients of a busy one.
    ":haproxy":
      maxIdleConnsPerHost: 2000
      forwardingTimeouts: {dialTimeout: "10s"}
