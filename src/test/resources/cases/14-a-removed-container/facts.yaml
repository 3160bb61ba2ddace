# The only container of the wiki is removed. Its name is no longer wanted, so nothing is down. Its routers stay for some
# minutes, in case it comes back.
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
- removed: node2/wiki
