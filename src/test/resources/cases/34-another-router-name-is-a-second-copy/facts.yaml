# Another project asks for the host of the shop under another router name. It gets no client, not even at its own node.
- started:
    node3/shop:
      labels:
        traefik.http.routers.shop.rule: Host(`shop.example.org`)
        traefik.http.routers.shop.entrypoints: websecure
        traefik.http.routers.shop.tls: true
- started:
    node2/blog:
      labels:
        traefik.http.routers.blog.rule: Host(`shop.example.org`)
        traefik.http.routers.blog.entrypoints: websecure
        traefik.http.routers.blog.tls: true
