# The pages have no data, and stay a pool beside the API that has.
- started:
    node2/pages:
      labels:
        com.docker.compose.project: shop
        traefik.http.routers.pages.rule: Host(`shop.example.org`)
        traefik.http.routers.pages.entrypoints: websecure
        traefik.http.routers.pages.tls: true
    node2/api:
      volumes: ["shop_data:/data"]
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
    node1/api:
      volumes: ["shop_data:/data"]
      labels:
        com.docker.compose.project: shop
        traefik.http.routers.api.rule: Host(`shop.example.org`) && PathPrefix(`/api`)
        traefik.http.routers.api.entrypoints: websecure
        traefik.http.routers.api.tls: true
