

# Rendered by Outrider from the http services of the registry (builtin:traefik-http). Edited by hand it is left alone
# until "outrider render --force".
# yaml-language-server: $schema=https://www.schemastore.org/traefik-v3-file-provider.json
http:
  routers:
    # Runs on other nodes: their labels say so.
    "notes.example.org":
      rule: "((HostRegexp(`^notes[.]example[.]org[.]?$`)) && !((Header(`X-Outrider-Hop`, `1`) || Header(`X-Outrider-Hop`, `2`)) && (Header(`X-Outrider-For`, `notes.example.org`) || !HeaderRegexp(`X-Outrider-For`, `.`)) && (HeaderRegexp(`Proxy-Authenticate`, `^Outrider `) || HeaderRegexp(`X-Outrider-Node`, `^(3b23066e1cc2|9428c1274bf1|7f7694b50b49)$`) || ClientIP(`10.8.0.2`) || ClientIP(`10.8.0.3`)))) && (Host(`default.outrider.invalid`) || !Host(`default.outrider.invalid`))"
      service: "notes.example.org"
      middlewares: [":retry", ":hop1:notes.example.org"]
      priority: 26
      entryPoints: ["websecure"]
      tls: {}
    "notes.example.org:again":
      rule: "((HostRegexp(`^notes[.]example[.]org[.]?$`)) && Header(`X-Outrider-Hop`, `1`) && (Header(`X-Outrider-For`, `notes.example.org`) || !HeaderRegexp(`X-Outrider-For`, `.`)) && (HeaderRegexp(`Proxy-Authenticate`, `^Outrider `) || HeaderRegexp(`X-Outrider-Node`, `^(3b23066e1cc2|9428c1274bf1|7f7694b50b49)$`) || ClientIP(`10.8.0.2`) || ClientIP(`10.8.0.3`))) && (Host(`default.outrider.invalid`) || !Host(`default.outrider.invalid`))"
      service: "notes.example.org"
      middlewares: [":retry", ":hop2:notes.example.org"]
      priority: 26
      entryPoints: ["websecure"]
      tls: {}
    "notes.example.org:absent":
      rule: "((HostRegexp(`^notes[.]example[.]org[.]?$`)) && Header(`X-Outrider-Hop`, `2`) && (Header(`X-Outrider-For`, `notes.example.org`) || !HeaderRegexp(`X-Outrider-For`, `.`)) && (HeaderRegexp(`Proxy-Authenticate`, `^Outrider `) || HeaderRegexp(`X-Outrider-Node`, `^(3b23066e1cc2|9428c1274bf1|7f7694b50b49)$`) || ClientIP(`10.8.0.2`) || ClientIP(`10.8.0.3`))) && (Host(`default.outrider.invalid`) || !Host(`default.outrider.invalid`))"
      service: "noop@internal"
      priority: 26
      entryPoints: ["websecure"]
      tls: {}
    # Runs on other nodes: their labels say so.
    "wiki.example.org":
      rule: "((HostRegexp(`^wiki[.]example[.]org[.]?$`)) && !((Header(`X-Outrider-Hop`, `1`) || Header(`X-Outrider-Hop`, `2`)) && (Header(`X-Outrider-For`, `wiki.example.org`) || !HeaderRegexp(`X-Outrider-For`, `.`)) && (HeaderRegexp(`Proxy-Authenticate`, `^Outrider `) || HeaderRegexp(`X-Outrider-Node`, `^(3b23066e1cc2|9428c1274bf1|7f7694b50b49)$`) || ClientIP(`10.8.0.2`) || ClientIP(`10.8.0.3`)))) && (Host(`default.outrider.invalid`) || !Host(`default.outrider.invalid`))"
      service: "wiki.example.org"
      middlewares: [":retry", ":hop1:wiki.example.org"]
      priority: 25
      entryPoints: ["websecure"]
      tls: {}
    "wiki.example.org:again":
      rule: "((HostRegexp(`^wiki[.]example[.]org[.]?$`)) && Header(`X-Outrider-Hop`, `1`) && (Header(`X-Outrider-For`, `wiki.example.org`) || !HeaderRegexp(`X-Outrider-For`, `.`)) && (HeaderRegexp(`Proxy-Authenticate`, `^Outrider `) || HeaderRegexp(`X-Outrider-Node`, `^(3b23066e1cc2|9428c1274bf1|7f7694b50b49)$`) || ClientIP(`10.8.0.2`) || ClientIP(`10.8.0.3`))) && (Host(`default.outrider.invalid`) || !Host(`default.outrider.invalid`))"
      service: "wiki.example.org"
      middlewares: [":retry", ":hop2:wiki.example.org"]
      priority: 25
      entryPoints: ["websecure"]
      tls: {}
    "wiki.example.org:absent":
      rule: "((HostRegexp(`^wiki[.]example[.]org[.]?$`)) && Header(`X-Outrider-Hop`, `2`) && (Header(`X-Outrider-For`, `wiki.example.org`) || !HeaderRegexp(`X-Outrider-For`, `.`)) && (HeaderRegexp(`Proxy-Authenticate`, `^Outrider `) || HeaderRegexp(`X-Outrider-Node`, `^(3b23066e1cc2|9428c1274bf1|7f7694b50b49)$`) || ClientIP(`10.8.0.2`) || ClientIP(`10.8.0.3`))) && (Host(`default.outrider.invalid`) || !Host(`default.outrider.invalid`))"
      service: "noop@internal"
      priority: 23
      entryPoints: ["websecure"]
      tls: {}
    # This node's container gets no visitors now. Only a node may send it a request that has no hop left.
    "wiki.example.org:forged":
      rule: "((HostRegexp(`^wiki[.]example[.]org[.]?$`)) && Header(`X-Outrider-Hop`, `2`) && (Header(`X-Outrider-For`, `wiki.example.org`) || !HeaderRegexp(`X-Outrider-For`, `.`)) && (HeaderRegexp(`Proxy-Authenticate`, `^Outrider `) || HeaderRegexp(`X-Outrider-Node`, `^(3b23066e1cc2|9428c1274bf1|7f7694b50b49)$`) || ClientIP(`10.8.0.2`) || ClientIP(`10.8.0.3`)) && !(Header(`Proxy-Authenticate`, `Outrider 0000000000000000000000000642126f`) || Header(`Proxy-Authenticate`, `Outrider 00000000000000000000000006421270`) || Header(`Proxy-Authenticate`, `Outrider 00000000000000000000000006421271`) || ClientIP(`10.8.0.2`) || ClientIP(`10.8.0.3`))) && (Host(`default.outrider.invalid`) || !Host(`default.outrider.invalid`))"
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
    "notes.example.org":
      loadBalancer:
        serversTransport: ":hosts"
        servers: []
    "wiki.example.org":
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
    ":hop1:notes.example.org":
      headers:
        customRequestHeaders:
          X-Outrider-Hop: "1"
          X-Outrider-For: "notes.example.org"
          X-Outrider-List: ""
          X-Outrider-Node: "3b23066e1cc2"
    ":hop2:notes.example.org":
      headers:
        customRequestHeaders:
          X-Outrider-Hop: "2"
          X-Outrider-List: ""
          X-Outrider-Node: "3b23066e1cc2"
    ":hop1:wiki.example.org":
      headers:
        customRequestHeaders:
          X-Outrider-Hop: "1"
          X-Outrider-For: "wiki.example.org"
          X-Outrider-List: ""
          X-Outrider-Node: "3b23066e1cc2"
    ":hop2:wiki.example.org":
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
