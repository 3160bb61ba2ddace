

# Rendered by Outrider from the http services of the registry (builtin:traefik-http). Edited by hand it is left alone
# until "outrider render --force".
# yaml-language-server: $schema=https://www.schemastore.org/traefik-v3-file-provider.json
http:
  routers:
    "shop.example.net":
      rule: "((HostRegexp(`^shop[.]example[.]net[.]?$`)) && !(HostRegexp(`^shop[.]example[.]net[.]?$`) && PathPrefix(`/admin`))) && (Host(`default.outrider.invalid`) || !Host(`default.outrider.invalid`))"
      service: "shop.example.net"
      middlewares: [":retry"]
      # Its place among the routers that Traefik has from elsewhere.
      priority: 23
      entryPoints: ["websecure"]
      tls: {}
    "shop.example.net:http":
      rule: "(Host(`shop.example.net`)) && !(Host(`shop.example.net`) && PathPrefix(`/admin`))"
      service: "noop@internal"
      # Its place among the routers that Traefik has from elsewhere.
      priority: 23
      middlewares: [":to-https"]
      entryPoints: ["web"]
    "lost.example.net":
      rule: "(HostRegexp(`^lost[.]example[.]net[.]?$`)) && (Host(`default.outrider.invalid`) || !Host(`default.outrider.invalid`))"
      service: "lost.example.net"
      middlewares: [":retry"]
      # Its place among the routers that Traefik has from elsewhere.
      priority: 23
      entryPoints: ["websecure"]
      tls: {}
    "lost.example.net:http":
      rule: "Host(`lost.example.net`)"
      service: "noop@internal"
      # Its place among the routers that Traefik has from elsewhere.
      priority: 23
      middlewares: [":to-https"]
      entryPoints: ["web"]
    "staff.example.org":
      rule: "(HostRegexp(`^staff[.]example[.]org[.]?$`)) && (Host(`default.outrider.invalid`) || !Host(`default.outrider.invalid`))"
      priority: 25
      service: "staff.example.org"
      middlewares: ["staff.example.org:forward", ":retry"]
      entryPoints: ["websecure"]
      tls: {}
    "staff.example.org:http":
      rule: "Host(`staff.example.org`)"
      service: "noop@internal"
      middlewares: [":to-https"]
      entryPoints: ["web"]
    "pad.example.org":
      rule: "(HostRegexp(`^pad[.]example[.]org[.]?$`)) && (Host(`default.outrider.invalid`) || !Host(`default.outrider.invalid`))"
      service: "pad.example.org"
      middlewares: [":retry"]
      # Its place among the routers that Traefik has from elsewhere.
      priority: 22
      entryPoints: ["websecure"]
      tls: {}
    "pad.example.org:http":
      rule: "Host(`pad.example.org`)"
      service: "noop@internal"
      # Its place among the routers that Traefik has from elsewhere.
      priority: 22
      middlewares: [":to-https"]
      entryPoints: ["web"]
    # Runs on other nodes: their labels say so.
    "blog.example.org":
      rule: "(Host(`blog.example.org`)) && !((Header(`X-Outrider-Hop`, `1`) || Header(`X-Outrider-Hop`, `2`)) && (Header(`X-Outrider-For`, `blog.example.org`) || !HeaderRegexp(`X-Outrider-For`, `.`)) && (HeaderRegexp(`Proxy-Authenticate`, `^Outrider `) || HeaderRegexp(`X-Outrider-Node`, `^(53e19ac71276|1bd65207fca9|b3d0a5811ae2)$`) || ClientIP(`10.99.0.11`) || ClientIP(`10.99.0.13`) || ClientIP(`10.99.0.14`)))"
      service: "blog.example.org"
      middlewares: [":retry", ":hop1:blog.example.org"]
      priority: 23
      entryPoints: ["web"]
    "blog.example.org:again":
      rule: "(Host(`blog.example.org`)) && Header(`X-Outrider-Hop`, `1`) && (Header(`X-Outrider-For`, `blog.example.org`) || !HeaderRegexp(`X-Outrider-For`, `.`)) && (HeaderRegexp(`Proxy-Authenticate`, `^Outrider `) || HeaderRegexp(`X-Outrider-Node`, `^(53e19ac71276|1bd65207fca9|b3d0a5811ae2)$`) || ClientIP(`10.99.0.11`) || ClientIP(`10.99.0.13`) || ClientIP(`10.99.0.14`))"
      service: "blog.example.org"
      middlewares: [":retry", ":hop2:blog.example.org"]
      priority: 23
      entryPoints: ["web"]
    "blog.example.org:absent":
      rule: "(Host(`blog.example.org`)) && Header(`X-Outrider-Hop`, `2`) && (Header(`X-Outrider-For`, `blog.example.org`) || !HeaderRegexp(`X-Outrider-For`, `.`)) && (HeaderRegexp(`Proxy-Authenticate`, `^Outrider `) || HeaderRegexp(`X-Outrider-Node`, `^(53e19ac71276|1bd65207fca9|b3d0a5811ae2)$`) || ClientIP(`10.99.0.11`) || ClientIP(`10.99.0.13`) || ClientIP(`10.99.0.14`))"
      service: "noop@internal"
      priority: 23
      entryPoints: ["web"]
    # Runs on other nodes: their labels say so.
    "books.example.org":
      rule: "((HostRegexp(`^books[.]example[.]org[.]?$`)) && !((Header(`X-Outrider-Hop`, `1`) || Header(`X-Outrider-Hop`, `2`)) && (Header(`X-Outrider-For`, `books.example.org`) || !HeaderRegexp(`X-Outrider-For`, `.`)) && (HeaderRegexp(`Proxy-Authenticate`, `^Outrider `) || HeaderRegexp(`X-Outrider-Node`, `^(53e19ac71276|1bd65207fca9|b3d0a5811ae2)$`) || ClientIP(`10.99.0.11`) || ClientIP(`10.99.0.13`) || ClientIP(`10.99.0.14`)))) && (Host(`default.outrider.invalid`) || !Host(`default.outrider.invalid`))"
      service: "books.example.org"
      middlewares: [":retry", ":hop1:books.example.org"]
      priority: 24
      entryPoints: ["websecure"]
      tls: {}
    "books.example.org:again":
      rule: "((HostRegexp(`^books[.]example[.]org[.]?$`)) && Header(`X-Outrider-Hop`, `1`) && (Header(`X-Outrider-For`, `books.example.org`) || !HeaderRegexp(`X-Outrider-For`, `.`)) && (HeaderRegexp(`Proxy-Authenticate`, `^Outrider `) || HeaderRegexp(`X-Outrider-Node`, `^(53e19ac71276|1bd65207fca9|b3d0a5811ae2)$`) || ClientIP(`10.99.0.11`) || ClientIP(`10.99.0.13`) || ClientIP(`10.99.0.14`))) && (Host(`default.outrider.invalid`) || !Host(`default.outrider.invalid`))"
      service: "books.example.org"
      middlewares: [":retry", ":hop2:books.example.org"]
      priority: 24
      entryPoints: ["websecure"]
      tls: {}
    "books.example.org:absent":
      rule: "((HostRegexp(`^books[.]example[.]org[.]?$`)) && Header(`X-Outrider-Hop`, `2`) && (Header(`X-Outrider-For`, `books.example.org`) || !HeaderRegexp(`X-Outrider-For`, `.`)) && (HeaderRegexp(`Proxy-Authenticate`, `^Outrider `) || HeaderRegexp(`X-Outrider-Node`, `^(53e19ac71276|1bd65207fca9|b3d0a5811ae2)$`) || ClientIP(`10.99.0.11`) || ClientIP(`10.99.0.13`) || ClientIP(`10.99.0.14`))) && (Host(`default.outrider.invalid`) || !Host(`default.outrider.invalid`))"
      service: "noop@internal"
      priority: 24
      entryPoints: ["websecure"]
      tls: {}
    # Runs on other nodes: their labels say so.
    "films.example.org":
      rule: "((HostRegexp(`^films[.]example[.]org[.]?$`)) && !((Header(`X-Outrider-Hop`, `1`) || Header(`X-Outrider-Hop`, `2`)) && (Header(`X-Outrider-For`, `films.example.org`) || !HeaderRegexp(`X-Outrider-For`, `.`)) && (HeaderRegexp(`Proxy-Authenticate`, `^Outrider `) || HeaderRegexp(`X-Outrider-Node`, `^(53e19ac71276|1bd65207fca9|b3d0a5811ae2)$`) || ClientIP(`10.99.0.11`) || ClientIP(`10.99.0.13`) || ClientIP(`10.99.0.14`)))) && (Host(`default.outrider.invalid`) || !Host(`default.outrider.invalid`))"
      service: "films.example.org"
      middlewares: [":retry", ":hop1:films.example.org"]
      priority: 24
      entryPoints: ["websecure"]
      tls: {}
    "films.example.org:again":
      rule: "((HostRegexp(`^films[.]example[.]org[.]?$`)) && Header(`X-Outrider-Hop`, `1`) && (Header(`X-Outrider-For`, `films.example.org`) || !HeaderRegexp(`X-Outrider-For`, `.`)) && (HeaderRegexp(`Proxy-Authenticate`, `^Outrider `) || HeaderRegexp(`X-Outrider-Node`, `^(53e19ac71276|1bd65207fca9|b3d0a5811ae2)$`) || ClientIP(`10.99.0.11`) || ClientIP(`10.99.0.13`) || ClientIP(`10.99.0.14`))) && (Host(`default.outrider.invalid`) || !Host(`default.outrider.invalid`))"
      service: "films.example.org"
      middlewares: [":retry", ":hop2:films.example.org"]
      priority: 24
      entryPoints: ["websecure"]
      tls: {}
    "films.example.org:absent":
      rule: "((HostRegexp(`^films[.]example[.]org[.]?$`)) && Header(`X-Outrider-Hop`, `2`) && (Header(`X-Outrider-For`, `films.example.org`) || !HeaderRegexp(`X-Outrider-For`, `.`)) && (HeaderRegexp(`Proxy-Authenticate`, `^Outrider `) || HeaderRegexp(`X-Outrider-Node`, `^(53e19ac71276|1bd65207fca9|b3d0a5811ae2)$`) || ClientIP(`10.99.0.11`) || ClientIP(`10.99.0.13`) || ClientIP(`10.99.0.14`))) && (Host(`default.outrider.invalid`) || !Host(`default.outrider.invalid`))"
      service: "noop@internal"
      priority: 24
      entryPoints: ["websecure"]
      tls: {}
    # Runs on other nodes: their labels say so.
    "maps.example.org":
      rule: "((HostRegexp(`^maps[.]example[.]org[.]?$`)) && !((Header(`X-Outrider-Hop`, `1`) || Header(`X-Outrider-Hop`, `2`)) && (Header(`X-Outrider-For`, `maps.example.org`) || !HeaderRegexp(`X-Outrider-For`, `.`)) && (HeaderRegexp(`Proxy-Authenticate`, `^Outrider `) || HeaderRegexp(`X-Outrider-Node`, `^(53e19ac71276|1bd65207fca9|b3d0a5811ae2)$`) || ClientIP(`10.99.0.11`) || ClientIP(`10.99.0.13`) || ClientIP(`10.99.0.14`)))) && (Host(`default.outrider.invalid`) || !Host(`default.outrider.invalid`))"
      service: "maps.example.org"
      middlewares: [":retry", "maps.example.org:dead", ":hop1:maps.example.org"]
      priority: 23
      entryPoints: ["websecure"]
      tls: {}
    "maps.example.org:again":
      rule: "((HostRegexp(`^maps[.]example[.]org[.]?$`)) && Header(`X-Outrider-Hop`, `1`) && (Header(`X-Outrider-For`, `maps.example.org`) || !HeaderRegexp(`X-Outrider-For`, `.`)) && (HeaderRegexp(`Proxy-Authenticate`, `^Outrider `) || HeaderRegexp(`X-Outrider-Node`, `^(53e19ac71276|1bd65207fca9|b3d0a5811ae2)$`) || ClientIP(`10.99.0.11`) || ClientIP(`10.99.0.13`) || ClientIP(`10.99.0.14`))) && (Host(`default.outrider.invalid`) || !Host(`default.outrider.invalid`))"
      service: "maps.example.org"
      middlewares: [":retry", "maps.example.org:dead", ":hop2:maps.example.org"]
      priority: 23
      entryPoints: ["websecure"]
      tls: {}
    "maps.example.org:absent":
      rule: "((HostRegexp(`^maps[.]example[.]org[.]?$`)) && Header(`X-Outrider-Hop`, `2`) && (Header(`X-Outrider-For`, `maps.example.org`) || !HeaderRegexp(`X-Outrider-For`, `.`)) && (HeaderRegexp(`Proxy-Authenticate`, `^Outrider `) || HeaderRegexp(`X-Outrider-Node`, `^(53e19ac71276|1bd65207fca9|b3d0a5811ae2)$`) || ClientIP(`10.99.0.11`) || ClientIP(`10.99.0.13`) || ClientIP(`10.99.0.14`))) && (Host(`default.outrider.invalid`) || !Host(`default.outrider.invalid`))"
      service: "noop@internal"
      priority: 23
      entryPoints: ["websecure"]
      tls: {}
    # Runs on other nodes: their labels say so.
    "notes.example.org":
      rule: "((HostRegexp(`^notes[.]example[.]org[.]?$`)) && !((Header(`X-Outrider-Hop`, `1`) || Header(`X-Outrider-Hop`, `2`)) && (Header(`X-Outrider-For`, `notes.example.org`) || !HeaderRegexp(`X-Outrider-For`, `.`)) && (HeaderRegexp(`Proxy-Authenticate`, `^Outrider `) || HeaderRegexp(`X-Outrider-Node`, `^(53e19ac71276|1bd65207fca9|b3d0a5811ae2)$`) || ClientIP(`10.99.0.11`) || ClientIP(`10.99.0.13`) || ClientIP(`10.99.0.14`)))) && (Host(`default.outrider.invalid`) || !Host(`default.outrider.invalid`))"
      service: "notes.example.org"
      middlewares: [":retry", ":hop1:notes.example.org"]
      priority: 24
      entryPoints: ["websecure"]
      tls: {}
    "notes.example.org:again":
      rule: "((HostRegexp(`^notes[.]example[.]org[.]?$`)) && Header(`X-Outrider-Hop`, `1`) && (Header(`X-Outrider-For`, `notes.example.org`) || !HeaderRegexp(`X-Outrider-For`, `.`)) && (HeaderRegexp(`Proxy-Authenticate`, `^Outrider `) || HeaderRegexp(`X-Outrider-Node`, `^(53e19ac71276|1bd65207fca9|b3d0a5811ae2)$`) || ClientIP(`10.99.0.11`) || ClientIP(`10.99.0.13`) || ClientIP(`10.99.0.14`))) && (Host(`default.outrider.invalid`) || !Host(`default.outrider.invalid`))"
      service: "notes.example.org"
      middlewares: [":retry", ":hop2:notes.example.org"]
      priority: 24
      entryPoints: ["websecure"]
      tls: {}
    "notes.example.org:absent":
      rule: "((HostRegexp(`^notes[.]example[.]org[.]?$`)) && Header(`X-Outrider-Hop`, `2`) && (Header(`X-Outrider-For`, `notes.example.org`) || !HeaderRegexp(`X-Outrider-For`, `.`)) && (HeaderRegexp(`Proxy-Authenticate`, `^Outrider `) || HeaderRegexp(`X-Outrider-Node`, `^(53e19ac71276|1bd65207fca9|b3d0a5811ae2)$`) || ClientIP(`10.99.0.11`) || ClientIP(`10.99.0.13`) || ClientIP(`10.99.0.14`))) && (Host(`default.outrider.invalid`) || !Host(`default.outrider.invalid`))"
      service: "noop@internal"
      priority: 24
      entryPoints: ["websecure"]
      tls: {}
    # Runs on other nodes: their labels say so.
    "tools.example.org":
      rule: "((HostRegexp(`^tools[.]example[.]org[.]?$`)) && !((Header(`X-Outrider-Hop`, `1`) || Header(`X-Outrider-Hop`, `2`)) && (Header(`X-Outrider-For`, `tools.example.org`) || !HeaderRegexp(`X-Outrider-For`, `.`)) && (HeaderRegexp(`Proxy-Authenticate`, `^Outrider `) || HeaderRegexp(`X-Outrider-Node`, `^(53e19ac71276|1bd65207fca9|b3d0a5811ae2)$`) || ClientIP(`10.99.0.11`) || ClientIP(`10.99.0.13`) || ClientIP(`10.99.0.14`)))) && (Host(`default.outrider.invalid`) || !Host(`default.outrider.invalid`))"
      service: "tools.example.org"
      middlewares: [":retry", ":hop1:tools.example.org"]
      priority: 24
      entryPoints: ["websecure"]
      tls: {}
    "tools.example.org:again":
      rule: "((HostRegexp(`^tools[.]example[.]org[.]?$`)) && Header(`X-Outrider-Hop`, `1`) && (Header(`X-Outrider-For`, `tools.example.org`) || !HeaderRegexp(`X-Outrider-For`, `.`)) && (HeaderRegexp(`Proxy-Authenticate`, `^Outrider `) || HeaderRegexp(`X-Outrider-Node`, `^(53e19ac71276|1bd65207fca9|b3d0a5811ae2)$`) || ClientIP(`10.99.0.11`) || ClientIP(`10.99.0.13`) || ClientIP(`10.99.0.14`)) && (Header(`X-Outrider-List`, `node`) || (Header(`X-Outrider-List`, `visitor`) && !(ClientIP(`10.0.0.0/8`) || ClientIP(`172.16.0.0/12`) || ClientIP(`192.168.0.0/16`) || ClientIP(`100.64.0.0/10`) || ClientIP(`127.0.0.0/8`) || ClientIP(`fc00::/7`) || ClientIP(`::1`))) || (Header(`X-Outrider-List`, `private`) && !(ClientIP(`10.99.0.11`) || ClientIP(`10.99.0.13`) || ClientIP(`10.99.0.14`))))) && (Host(`default.outrider.invalid`) || !Host(`default.outrider.invalid`))"
      service: "tools.example.org"
      middlewares: [":retry", ":hop2:tools.example.org"]
      priority: 24
      entryPoints: ["websecure"]
      tls: {}
    "tools.example.org:absent":
      rule: "((HostRegexp(`^tools[.]example[.]org[.]?$`)) && (Header(`X-Outrider-Hop`, `2`) || (Header(`X-Outrider-Hop`, `1`) && !(Header(`X-Outrider-List`, `node`) || (Header(`X-Outrider-List`, `visitor`) && !(ClientIP(`10.0.0.0/8`) || ClientIP(`172.16.0.0/12`) || ClientIP(`192.168.0.0/16`) || ClientIP(`100.64.0.0/10`) || ClientIP(`127.0.0.0/8`) || ClientIP(`fc00::/7`) || ClientIP(`::1`))) || (Header(`X-Outrider-List`, `private`) && !(ClientIP(`10.99.0.11`) || ClientIP(`10.99.0.13`) || ClientIP(`10.99.0.14`)))))) && (Header(`X-Outrider-For`, `tools.example.org`) || !HeaderRegexp(`X-Outrider-For`, `.`)) && (HeaderRegexp(`Proxy-Authenticate`, `^Outrider `) || HeaderRegexp(`X-Outrider-Node`, `^(53e19ac71276|1bd65207fca9|b3d0a5811ae2)$`) || ClientIP(`10.99.0.11`) || ClientIP(`10.99.0.13`) || ClientIP(`10.99.0.14`))) && (Host(`default.outrider.invalid`) || !Host(`default.outrider.invalid`))"
      service: "noop@internal"
      priority: 24
      entryPoints: ["websecure"]
      tls: {}
    # Runs on other nodes: their labels say so.
    "wiki.example.org":
      rule: "((HostRegexp(`^wiki[.]example[.]org[.]?$`)) && !((Header(`X-Outrider-Hop`, `1`) || Header(`X-Outrider-Hop`, `2`)) && (Header(`X-Outrider-For`, `wiki.example.org`) || !HeaderRegexp(`X-Outrider-For`, `.`)) && (HeaderRegexp(`Proxy-Authenticate`, `^Outrider `) || HeaderRegexp(`X-Outrider-Node`, `^(53e19ac71276|1bd65207fca9|b3d0a5811ae2)$`) || ClientIP(`10.99.0.11`) || ClientIP(`10.99.0.13`) || ClientIP(`10.99.0.14`)))) && (Host(`default.outrider.invalid`) || !Host(`default.outrider.invalid`))"
      service: "wiki.example.org"
      middlewares: [":retry", ":hop1:wiki.example.org"]
      priority: 23
      entryPoints: ["websecure"]
      tls: {}
    "wiki.example.org:again":
      rule: "((HostRegexp(`^wiki[.]example[.]org[.]?$`)) && Header(`X-Outrider-Hop`, `1`) && (Header(`X-Outrider-For`, `wiki.example.org`) || !HeaderRegexp(`X-Outrider-For`, `.`)) && (HeaderRegexp(`Proxy-Authenticate`, `^Outrider `) || HeaderRegexp(`X-Outrider-Node`, `^(53e19ac71276|1bd65207fca9|b3d0a5811ae2)$`) || ClientIP(`10.99.0.11`) || ClientIP(`10.99.0.13`) || ClientIP(`10.99.0.14`))) && (Host(`default.outrider.invalid`) || !Host(`default.outrider.invalid`))"
      service: "wiki.example.org"
      middlewares: [":retry", ":hop2:wiki.example.org"]
      priority: 23
      entryPoints: ["websecure"]
      tls: {}
    "wiki.example.org:absent":
      rule: "((HostRegexp(`^wiki[.]example[.]org[.]?$`)) && Header(`X-Outrider-Hop`, `2`) && (Header(`X-Outrider-For`, `wiki.example.org`) || !HeaderRegexp(`X-Outrider-For`, `.`)) && (HeaderRegexp(`Proxy-Authenticate`, `^Outrider `) || HeaderRegexp(`X-Outrider-Node`, `^(53e19ac71276|1bd65207fca9|b3d0a5811ae2)$`) || ClientIP(`10.99.0.11`) || ClientIP(`10.99.0.13`) || ClientIP(`10.99.0.14`))) && (Host(`default.outrider.invalid`) || !Host(`default.outrider.invalid`))"
      service: "noop@internal"
      priority: 23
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
    "shop.example.net":
      # Traefik cannot make this check itself: the verdict is here, and changes with the file.
      weighted:
        services:
          - {name: "shop.example.net:local", weight: 1}
    "shop.example.net:local":
      loadBalancer:
        servers:
          - {url: "http://10.99.0.12:9000", weight: 100}
        serversTransport: ":hosts"
    "shop.example.net:peers":
      loadBalancer:
        servers:
          - {url: "http://10.99.0.11:9000", weight: 100}
        serversTransport: ":hosts"
    "lost.example.net":
      loadBalancer:
        servers:
          - {url: "http://10.99.0.13:9000", weight: 100}
        serversTransport: ":hosts"
    "staff.example.org":
      loadBalancer:
        servers:
          - {url: "http://10.99.0.11:9000", weight: 100}
        serversTransport: ":hosts"
    "pad.example.org":
      failover:
        service: "pad.example.org:peers"
        fallback: "pad.example.org:unchecked"
    "pad.example.org:peers":
      loadBalancer:
        servers:
          - {url: "http://10.99.0.11:9302", weight: 100}
        healthCheck:
          path: "/"
          interval: "2000ms"
          timeout: "2000ms"
          followRedirects: false
          hostname: "pad.example.org"
        serversTransport: ":hosts"
    # Whom Outrider holds for healthy, or for better than nobody, for when Traefik has given up on all of them by checks of its
    # own: a node whose network was away for a moment would refuse everybody until the next of those.
    "pad.example.org:unchecked":
      loadBalancer:
        servers:
          - {url: "http://10.99.0.11:9302", weight: 100}
        serversTransport: ":hosts"
    "blog.example.org":
      loadBalancer:
        serversTransport: ":haproxy"
        servers:
          - {url: "http://127.0.0.1:9444", weight: 1}
    "books.example.org":
      loadBalancer:
        serversTransport: ":haproxy"
        servers:
          - {url: "http://127.0.0.1:9444", weight: 1}
    "films.example.org":
      loadBalancer:
        serversTransport: ":hosts"
        servers: []
    "maps.example.org":
      loadBalancer:
        serversTransport: ":haproxy"
        servers:
          - {url: "http://127.0.0.1:9444", weight: 1}
    "notes.example.org":
      loadBalancer:
        serversTransport: ":haproxy"
        servers:
          - {url: "http://127.0.0.1:9444", weight: 1}
    "tools.example.org":
      loadBalancer:
        serversTransport: ":haproxy"
        servers:
          - {url: "http://127.0.0.1:9444", weight: 1}
    "wiki.example.org":
      loadBalancer:
        serversTransport: ":haproxy"
        servers:
          - {url: "http://127.0.0.1:9444", weight: 1}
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
    ":hop1:blog.example.org":
      headers:
        customRequestHeaders:
          X-Outrider-Hop: "1"
          X-Outrider-For: "blog.example.org"
          X-Outrider-List: "visitor"
          X-Outrider-To: "3084895587ff293e53c393d08cab9d36/outrider:hop:node:alder:http/outrider:hop:pool:http:"
    ":hop2:blog.example.org":
      headers:
        customRequestHeaders:
          X-Outrider-Hop: "2"
          X-Outrider-To: "3084895587ff293e53c393d08cab9d36/outrider:hop:node:alder:http/outrider:hop:pool:http:"
    ":hop1:books.example.org":
      headers:
        customRequestHeaders:
          X-Outrider-Hop: "1"
          X-Outrider-For: "books.example.org"
          X-Outrider-List: "visitor"
          X-Outrider-To: "3084895587ff293e53c393d08cab9d36/outrider:hop:node:alder:https/outrider:hop:pool:https:"
    ":hop2:books.example.org":
      headers:
        customRequestHeaders:
          X-Outrider-Hop: "2"
          X-Outrider-To: "3084895587ff293e53c393d08cab9d36/outrider:hop:node:alder:https/outrider:hop:pool:https:"
    ":hop1:films.example.org":
      headers:
        customRequestHeaders:
          X-Outrider-Hop: "1"
          X-Outrider-For: "films.example.org"
          X-Outrider-List: ""
          X-Outrider-Node: "1bd65207fca9"
    ":hop2:films.example.org":
      headers:
        customRequestHeaders:
          X-Outrider-Hop: "2"
          X-Outrider-List: ""
          X-Outrider-Node: "1bd65207fca9"
    ":hop1:maps.example.org":
      headers:
        customRequestHeaders:
          X-Outrider-Hop: "1"
          X-Outrider-For: "maps.example.org"
          X-Outrider-List: "visitor"
          X-Outrider-To: "3084895587ff293e53c393d08cab9d36/outrider:hop:node:cedar:https:dead/outrider:hop:pool:https:"
    ":hop2:maps.example.org":
      headers:
        customRequestHeaders:
          X-Outrider-Hop: "2"
          X-Outrider-To: "3084895587ff293e53c393d08cab9d36/outrider:hop:node:cedar:https:dead/outrider:hop:pool:https:"
    # Its node is dead. After a failed attempt, visitors get 503 at once for ten seconds.
    "maps.example.org:dead":
      circuitBreaker: {expression: "ResponseCodeRatio(502, 505, 0, 600) > 0.5", checkPeriod: "10ms", fallbackDuration: "10s", recoveryDuration: "100ms"}
    ":hop1:notes.example.org":
      headers:
        customRequestHeaders:
          X-Outrider-Hop: "1"
          X-Outrider-For: "notes.example.org"
          X-Outrider-List: "visitor"
          X-Outrider-To: "3084895587ff293e53c393d08cab9d36/outrider:hop:node:alder:https/outrider:hop:pool:https:"
    ":hop2:notes.example.org":
      headers:
        customRequestHeaders:
          X-Outrider-Hop: "2"
          X-Outrider-To: "3084895587ff293e53c393d08cab9d36/outrider:hop:node:alder:https/outrider:hop:pool:https:"
    ":hop1:tools.example.org":
      headers:
        customRequestHeaders:
          X-Outrider-Hop: "1"
          X-Outrider-For: "tools.example.org"
          X-Outrider-List: "visitor"
          X-Outrider-To: "3084895587ff293e53c393d08cab9d36/outrider:hop:node:alder:https/outrider:hop:pool:https:"
    ":hop2:tools.example.org":
      headers:
        customRequestHeaders:
          X-Outrider-Hop: "2"
          X-Outrider-To: "3084895587ff293e53c393d08cab9d36/outrider:hop:node:alder:https/outrider:hop:pool:https:"
    ":hop1:wiki.example.org":
      headers:
        customRequestHeaders:
          X-Outrider-Hop: "1"
          X-Outrider-For: "wiki.example.org"
          X-Outrider-List: "visitor"
          X-Outrider-To: "3084895587ff293e53c393d08cab9d36/outrider:hop:node:alder:https/outrider:hop:pool:https:"
    ":hop2:wiki.example.org":
      headers:
        customRequestHeaders:
          X-Outrider-Hop: "2"
          X-Outrider-To: "3084895587ff293e53c393d08cab9d36/outrider:hop:node:alder:https/outrider:hop:pool:https:"
    "shop.example.net:direct":
      headers:
        customRequestHeaders:
          Host: "shop.example.net"
    "staff.example.org:forward": {forwardAuth: {address: "http://127.0.0.1:9091/"}}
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
    # The authorities of the nodes' certificates stand here as text, since Traefik may see no other file than this one.
    ":nodes":
      rootCAs: [&nodes "-----BEGIN CERTIFICATE-----\u000aMIIBhzCCAS2gAwIBAgIUcV3DVdZjnhFQ+hhmqwSftNqddKIwCgYIKoZIzj0EAwIw\u000aETEPMA0GA1UEAwwGdmVuZG9yMB4XDTI3MDExMDAyMTMwMloXDTI3MDIwOTAyMTMw\u000aMlowETEPMA0GA1UEAwwGdmVuZG9yMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAE\u000arRNpT2ij2xdoncy7aBcM4Gs+6UQ/PGPTeoMs/EuFNKhDKsNlYw8cwNvuwhlsna9V\u000aQrhG4raWw+Vn5d0CfqOfXqNjMGEwHQYDVR0OBBYEFLk9iZazJc344W4jrXJcPZqx\u000aLxfdMB8GA1UdIwQYMBaAFLk9iZazJc344W4jrXJcPZqxLxfdMA8GA1UdEwEB/wQF\u000aMAMBAf8wDgYDVR0PAQH/BAQDAgEGMAoGCCqGSM49BAMCA0gAMEUCIHhvZBJeqD7I\u000aep15d2gUoAKVkEScX5Uy+Otav+Mb0DzxAiEAzSWwBTXvuMZuaEhGok348a5cW+jT\u000a92Nh/sc6V7EaubM=\u000a-----END CERTIFICATE-----\u000a"]
