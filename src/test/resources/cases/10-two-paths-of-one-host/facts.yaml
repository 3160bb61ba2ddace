# Two applications on two nodes share a host. Each gets its own paths.
- started:
    node2/shop:
      labels:
        traefik.http.routers.shop.rule: Host(`shop.example.org`)
        traefik.http.routers.shop.entrypoints: websecure
        traefik.http.routers.shop.tls: true
    node3/api:
      labels:
        traefik.http.routers.api.rule: Host(`shop.example.org`) && PathPrefix(`/api`)
        traefik.http.routers.api.entrypoints: websecure
        traefik.http.routers.api.tls: true
