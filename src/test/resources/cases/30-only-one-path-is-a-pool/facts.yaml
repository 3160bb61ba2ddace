# The pages say that they are a pool. That does not hold for the API at the same host, which has no label.
- started:
    node2/pages:
      labels:
        com.docker.compose.project: shop
        traefik.http.routers.pages.rule: Host(`shop.example.org`)
        traefik.http.routers.pages.entrypoints: websecure
        traefik.http.routers.pages.tls: true
        outrider.copies: pool
    node2/api:
      labels:
        com.docker.compose.project: shop
        traefik.http.routers.api.rule: Host(`shop.example.org`) && PathPrefix(`/api`)
        traefik.http.routers.api.entrypoints: websecure
        traefik.http.routers.api.tls: true
- started:
    node1/pages:
      labels:
        com.docker.compose.project: shop
        traefik.http.routers.pages.rule: Host(`shop.example.org`)
        traefik.http.routers.pages.entrypoints: websecure
        traefik.http.routers.pages.tls: true
        outrider.copies: pool
    node1/api:
      labels:
        com.docker.compose.project: shop
        traefik.http.routers.api.rule: Host(`shop.example.org`) && PathPrefix(`/api`)
        traefik.http.routers.api.entrypoints: websecure
        traefik.http.routers.api.tls: true
