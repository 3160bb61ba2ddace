# node2 loses its power. The shop goes on at node3, and the wiki has no other copy.
- started:
    node2/shop:
      labels:
        traefik.http.routers.shop.rule: Host(`shop.example.org`)
        traefik.http.routers.shop.entrypoints: websecure
        traefik.http.routers.shop.tls: true
        outrider.copies: pool
    node3/shop:
      labels:
        traefik.http.routers.shop.rule: Host(`shop.example.org`)
        traefik.http.routers.shop.entrypoints: websecure
        traefik.http.routers.shop.tls: true
        outrider.copies: pool
    node2/wiki:
      labels:
        traefik.http.routers.wiki.rule: Host(`wiki.example.org`)
        traefik.http.routers.wiki.entrypoints: websecure
        traefik.http.routers.wiki.tls: true
- dead: node2
