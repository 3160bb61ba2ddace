# A wildcard router keeps the other nodes from passing the host through, and must not serve it without the certificate.
installation:
  line: "3.7"
  hop: HEADERS
  traits:
  - TLS_AT_ENTRY_POINT
  - TRUSTS_NODES
  - PLUGIN
  - CATCH_ALL
  - PATH_OF_ALL_HOSTS
  - WILDCARD_HOST
  - CATCH_ALLS_THAT_NAME_A_HOST
setUps:
- id: s50008
  containers:
    s50008-c1:
      routers:
        s50008-r11:
          rule: Host(`s50008a.example.org`)
          tls:
            options: visitors@file
          service: s50008-r11
      services:
        s50008-r11:
          loadBalancer:
            servers:
            - url: container://s50008-r11
      nodes:
      - 2
  probes:
  - source: STRANGER
    visit:
      method: GET
      tls: true
      host: s50008a.example.org
      port: 443
      path: /.well-known/x
      headers: {}
