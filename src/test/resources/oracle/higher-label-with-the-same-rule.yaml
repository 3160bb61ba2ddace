installation:
  line: "3.7"
  hop: PROXY
  traits:
  - SNI_STRICT
  - REDIRECTION
  - TRUSTS_NODES
  - INTERNAL_PORT
  - PLUGIN
  - CATCH_ALL
  - WILDCARD_HOST
setUps:
- id: s00020
  containers:
    s00020-c2:
      routers:
        s00020-r21:
          rule: Host(`s00020b.example.org`)
          entryPoints:
          - web
          - websecure
          tls: {}
          service: s00020-r21
      services:
        s00020-r21:
          loadBalancer:
            servers:
            - url: container://s00020-r21
      nodes:
      - 3
      - 1
    s00020-c1:
      routers:
        s00020-r12:
          rule: Host(`s00020b.example.org`) || Host(`s00020c.example.org`)
          entryPoints:
          - websecure
          tls: {}
          service: s00020-r12
        s00020-r11:
          rule: Host(`s00020b.example.org`) && !PathPrefix(`/api`)
          tls: {}
          service: s00020-r11
      middlewares:
        s00020-r12-s-m2:
          ipAllowList:
            sourceRange:
            - 10.0.0.0/8
            - 203.0.113.50
            ipStrategy:
              depth: 1
        s00020-r12-s-m1:
          headers:
            accessControlMaxAge: 100000
            addVaryHeader: true
            contentSecurityPolicy: word
            sslHost: word
      services:
        s00020-r12:
          loadBalancer:
            servers:
            - url: container://s00020-r12
          middlewares:
          - s00020-r12-s-m2
          - s00020-r12-s-m1
        s00020-r11:
          loadBalancer:
            servers:
            - url: container://s00020-r11
      nodes:
      - 3
  probes:
  - source: LAN
    visit:
      method: POST
      tls: true
      host: s00020b.example.org
      port: 443
      path: /api/version
      headers: {}
