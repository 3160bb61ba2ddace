# Another node's router takes all HTTPS of a route, and so its health check. Plain HTTP must still reach the route's node.
installation:
  line: "3.6"
  hop: HAPROXY_DEAD
  traits:
  - TLS_AT_ENTRY_POINT
  - DEFAULT_ENTRY_POINT
  - CATCH_ALLS_THAT_NAME_A_HOST
  - NAMES_LIKE_OURS
  - INSTALLER
setUps:
- id: s00033
  containers:
    s00033-c2:
      routers:
        s00033-r22:
          rule: Host(`s00033a.example.org`)
          middlewares:
          - s00033-r22-m1
          - s00033-r22-moved
          entryPoints:
          - websecure
          service: noop@internal
        s00033-r21:
          rule: Host(`s00033b.example.org`)
          middlewares:
          - lan@file
          entryPoints:
          - websecure
          service: s00033-r21
      middlewares:
        s00033-r22-m1:
          basicAuth:
            users:
            - "ann:{SHA}W6ph5Mm5Pz8GgiULbPgzG37mj9g="
        s00033-r22-moved:
          redirectRegex:
            regex: ^(https?)://s
            replacement: "${1}://new-s"
      services:
        s00033-r21:
          loadBalancer:
            servers:
            - url: container://s00033-r21
      nodes:
      - 2
    s00033-c1:
      routers:
        s00033-r11:
          rule: "Host(`s00033b.example.org`) && (Query(`view`, `raw`) || PathPrefix(`/api/private`))"
          middlewares:
          - s00033-r11-m1
          priority: 10
          entryPoints:
          - websecure
          tls: {}
          service: s00033-r11
        s00033-r11-http:
          rule: "Host(`s00033b.example.org`) && (Query(`view`, `raw`) || PathPrefix(`/api/private`))"
          priority: 10
          entryPoints:
          - web
          service: s00033-r11
          middlewares:
          - s00033-r11-https
      middlewares:
        s00033-r11-m1:
          forwardAuth:
            address: http://127.0.0.1:9091/spares-lan
            trustForwardHeader: true
        s00033-r11-https:
          redirectScheme:
            scheme: https
      services:
        s00033-r11:
          loadBalancer:
            servers:
            - url: container://s00033-r11
      nodes:
      - 1
  probes:
  - source: STRANGER
    visit:
      method: GET
      tls: false
      host: s00033b.example.org
      port: 80
      path: /?view=raw
      headers: {}
