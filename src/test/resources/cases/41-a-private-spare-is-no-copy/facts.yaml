# The public copies on node1 stop. The spares on the private node2 do not stand in, so all three names are down at node1.
- started:
    node1/shop:
      labels:
        outrider.copies: pool
        traefik.http.routers.shop.rule: Host(`shop.example.org`)
        traefik.http.routers.shop.entrypoints: websecure
        traefik.http.routers.shop.tls: true
    node1/wiki:
      labels:
        outrider.copies: one-at-a-time
        traefik.http.routers.wiki.rule: Host(`wiki.example.org`)
        traefik.http.routers.wiki.entrypoints: websecure
        traefik.http.routers.wiki.tls: true
    node1/mqtt:
      labels:
        outrider.copies: pool
        traefik.tcp.routers.mqtt.rule: HostSNI(`mqtt.example.org`)
        traefik.tcp.routers.mqtt.entrypoints: websecure
        traefik.tcp.routers.mqtt.tls: true
- started:
    node2/shop:
      labels:
        outrider.copies: pool
        traefik.http.routers.shop.rule: Host(`shop.example.org`)
        traefik.http.routers.shop.entrypoints: websecure
        traefik.http.routers.shop.tls: true
    node2/wiki:
      labels:
        outrider.copies: one-at-a-time
        traefik.http.routers.wiki.rule: Host(`wiki.example.org`)
        traefik.http.routers.wiki.entrypoints: websecure
        traefik.http.routers.wiki.tls: true
    node2/mqtt:
      labels:
        outrider.copies: pool
        traefik.tcp.routers.mqtt.rule: HostSNI(`mqtt.example.org`)
        traefik.tcp.routers.mqtt.entrypoints: websecure
        traefik.tcp.routers.mqtt.tls: true
- stopped: node1/shop
- stopped: node1/wiki
- stopped: node1/mqtt
