# node3 sends strangers to node1's shop, so node1 does not pass them on to node2's private copy. It serves node2's photos.
- started:
    node1/shop:
      labels:
        outrider.copies: pool
        outrider.public: true
        traefik.http.routers.shop.rule: Host(`shop.example.org`)
        traefik.http.routers.shop.entrypoints: websecure
        traefik.http.routers.shop.tls: true
    node2/shop:
      labels:
        outrider.copies: pool
        traefik.http.routers.shop.rule: Host(`shop.example.org`)
        traefik.http.routers.shop.entrypoints: websecure
        traefik.http.routers.shop.tls: true
    node2/photos:
      labels:
        traefik.http.routers.photos.rule: Host(`photos.example.org`)
        traefik.http.routers.photos.entrypoints: websecure
        traefik.http.routers.photos.tls: true
- stopped: node1/shop
