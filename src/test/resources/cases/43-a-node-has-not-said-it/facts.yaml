# node2 has not said whether it is public, so its site is down at node1. node3 is public, but not its private name.
- started:
    node2/shop:
      labels:
        traefik.http.routers.shop.rule: Host(`shop.example.org`)
        traefik.http.routers.shop.entrypoints: websecure
        traefik.http.routers.shop.tls: true
    node3/blog:
      labels:
        traefik.http.routers.blog.rule: Host(`blog.example.org`)
        traefik.http.routers.blog.entrypoints: websecure
        traefik.http.routers.blog.tls: true
    node3/nas:
      labels:
        traefik.http.routers.nas.rule: Host(`nas.lan`)
        traefik.http.routers.nas.entrypoints: websecure
        traefik.http.routers.nas.tls: true
