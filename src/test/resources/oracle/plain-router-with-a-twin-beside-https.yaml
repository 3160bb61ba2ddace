installation:
  line: "3.6"
  hop: PROXY
  traits:
  - TLS_AT_ENTRY_POINT
  - DEFAULT_ENTRY_POINT
  - PATH_OF_ALL_HOSTS
  - INSTALLER
setUps:
- id: s00023
  containers:
    s00023-c3:
      routers:
        s00023-r31:
          rule: Host(`s00023a.example.org`)
          ruleSyntax: v2
          middlewares:
          - password@file
          entryPoints:
          - websecure
          service: s00023-r31
          priority: 4
      services:
        s00023-r31:
          loadBalancer:
            servers:
            - url: container://s00023-r31
      nodes:
      - 3
    s00023-c2:
      routers:
        s00023-r22:
          rule: Host(`s00023b.example.org`) && ClientIP(`198.51.100.200`)
          ruleSyntax: v2
          priority: 2
          tls: {}
          service: s00023-r22
        s00023-r21:
          rule: Host(`s00023b.example.org`) && PathPrefix(`/api`)
          middlewares:
          - s00023-r21-m1
          priority: 4
          entryPoints:
          - websecure
          service: s00023-r21
      services:
        s00023-r22:
          loadBalancer:
            servers:
            - url: container://s00023-r22
        s00023-r21:
          loadBalancer:
            sticky:
              cookie:
                name: seat
            servers:
            - url: container://s00023-r21
      middlewares:
        s00023-r21-m1:
          forwardAuth:
            address: http://127.0.0.1:9091/spares-lan
            preserveLocationHeader: true
      nodes:
      - 3
    s00023-c1:
      routers:
        s00023-r11:
          rule: Host(`s00023a.example.org`)
          middlewares:
          - lan-and-cdn@file
          - lan-and-cdn@file
          entryPoints:
          - web
          service: s00023-r11
          priority: 3
      services:
        s00023-r11:
          loadBalancer:
            servers:
            - url: container://s00023-r11
      nodes:
      - 3
      - 1
  probes:
  - source: STRANGER
    visit:
      method: GET
      tls: true
      host: s00023a.example.org
      port: 443
      path: /
      headers: {}
