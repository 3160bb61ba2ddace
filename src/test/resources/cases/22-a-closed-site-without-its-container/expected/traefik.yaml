

# Rendered by Outrider from the http services of the registry (builtin:traefik-http). Edited by hand it is left alone
# until "outrider render --force".
# yaml-language-server: $schema=https://www.schemastore.org/traefik-v3-file-provider.json
http:
  routers:
    # Closed until "outrider undrain".
    ":maintenance:wiki.example.org":
      rule: "((HostRegexp(`^wiki[.]example[.]org[.]?$`)) && !(Method(`GET`) && PathRegexp(`^/[.]well-known/acme-challenge/[A-Za-z0-9_-]+$`)) && !(Header(`X-Outrider-Hop`, `2`) && HeaderRegexp(`User-Agent`, `^outrider/`) && (Header(`Proxy-Authenticate`, `Outrider 0000000000000000000000000642126f`) || Header(`Proxy-Authenticate`, `Outrider 00000000000000000000000006421270`) || Header(`Proxy-Authenticate`, `Outrider 00000000000000000000000006421271`)))) && (Host(`default.outrider.invalid`) || !Host(`default.outrider.invalid`))"
      service: ":maintenance:wiki.example.org"
      middlewares: [":maintenance-headers:wiki.example.org", ":maintenance:wiki.example.org"]
      priority: 2147482747
      entryPoints: ["websecure"]
      tls: {}
    # Closed until "outrider undrain".
    ":maintenance:wiki.example.org:1":
      rule: "(Host(`wiki.example.org`)) && !(Method(`GET`) && PathRegexp(`^/[.]well-known/acme-challenge/[A-Za-z0-9_-]+$`)) && !(Header(`X-Outrider-Hop`, `2`) && HeaderRegexp(`User-Agent`, `^outrider/`) && (Header(`Proxy-Authenticate`, `Outrider 0000000000000000000000000642126f`) || Header(`Proxy-Authenticate`, `Outrider 00000000000000000000000006421270`) || Header(`Proxy-Authenticate`, `Outrider 00000000000000000000000006421271`)))"
      service: ":maintenance:wiki.example.org"
      middlewares: [":maintenance-headers:wiki.example.org", ":maintenance:wiki.example.org"]
      priority: 2147482747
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
    ":maintenance:wiki.example.org":
      loadBalancer:
        serversTransport: ":hosts"
        servers: []
    ":maintenance":
      loadBalancer:
        servers:
          - {url: "http://127.0.0.1:9444"}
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
    ":maintenance-headers:wiki.example.org":
      headers:
        # An entry point's own error page replaces Outrider's, and gets the message by this header.
        customRequestHeaders:
          X-Outrider-Maintenance: "We are back at 14:00."
        customResponseHeaders:
          Retry-After: "120"
          Cache-Control: "no-store"
    ":maintenance:wiki.example.org":
      errors: {status: ["503"], service: ":maintenance", query: "/maintenance/wiki.example.org"}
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
    # The first request of a connection to HAProxy always costs a handshake with the other node, so a crowd's connections are kept.
    # A dead HAProxy refuses at once, and a short timeout would only fail the clients of a busy one.
    ":haproxy":
      maxIdleConnsPerHost: 2000
      forwardingTimeouts: {dialTimeout: "10s"}
