

# Rendered by Outrider from the http services of the registry (builtin:traefik-http). Edited by hand it is left alone
# until "outrider render --force".
# yaml-language-server: $schema=https://www.schemastore.org/traefik-v3-file-provider.json
http:
  routers:
    "www.example.org":
      rule: "(HostRegexp(`^www[.]example[.]org[.]?$`)) && (Host(`default.outrider.invalid`) || !Host(`default.outrider.invalid`))"
      service: "www.example.org"
      middlewares: [":retry"]
      # Its place among the routers that Traefik has from elsewhere.
      priority: 22
      entryPoints: ["websecure"]
      tls: {}
    "www.example.org:http":
      rule: "Host(`www.example.org`)"
      service: "noop@internal"
      # Its place among the routers that Traefik has from elsewhere.
      priority: 22
      middlewares: [":to-https"]
      entryPoints: ["web"]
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
    "www.example.org":
      failover:
        service: "www.example.org:peers"
        fallback: "www.example.org:unchecked"
    "www.example.org:peers":
      loadBalancer:
        servers:
          - {url: "http://10.8.0.3:8080", weight: 100}
        healthCheck:
          path: "/healthz"
          interval: "2000ms"
          timeout: "2000ms"
          followRedirects: false
          hostname: "www.example.org"
        serversTransport: ":hosts"
    # Whom Outrider holds for healthy, or for better than nobody, for when Traefik has given up on all of them by checks of its
    # own: a node whose network was away for a moment would refuse everybody until the next of those.
    "www.example.org:unchecked":
      loadBalancer:
        servers:
          - {url: "http://10.8.0.3:8080", weight: 100}
        serversTransport: ":hosts"
  middlewares:
    # Asks another server when one refuses the connection, until a check has noticed. Often, because each attempt may meet
    # the same one again; a request that was sent is never sent twice.
    ":retry":
      retry:
        attempts: 8
        initialInterval: "10ms"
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
  serversTransports:
    # A host that has died answers nothing at all: the retry is to go on to the next one, long before Traefik's own 30 s.
    ":hosts":
      maxIdleConnsPerHost: 200
      forwardingTimeouts: {dialTimeout: "500ms"}
