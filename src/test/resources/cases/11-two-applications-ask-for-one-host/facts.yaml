# Another application asks for the host of the shop. The shop was there first, and keeps it.
- started:
    node3/shop:
      labels:
        traefik.http.routers.shop.rule: Host(`shop.example.org`)
        traefik.http.routers.shop.entrypoints: websecure
        traefik.http.routers.shop.tls: true
        outrider.copies: pool
- started:
    node2/blog:
      labels:
        traefik.http.routers.blog.rule: Host(`shop.example.org`)
        traefik.http.routers.blog.entrypoints: websecure
        traefik.http.routers.blog.tls: true
        outrider.copies: pool
