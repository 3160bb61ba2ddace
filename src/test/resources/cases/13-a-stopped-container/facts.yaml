# The only container of the wiki exits. Its name is still wanted, so it is down.
- started:
    node2/shop:
      labels:
        traefik.http.routers.shop.rule: Host(`shop.example.org`)
        traefik.http.routers.shop.entrypoints: websecure
        traefik.http.routers.shop.tls: true
    node2/wiki:
      labels:
        traefik.http.routers.wiki.rule: Host(`wiki.example.org`)
        traefik.http.routers.wiki.entrypoints: websecure
        traefik.http.routers.wiki.tls: true
- stopped: node2/wiki
