# A header says that the copies are a pool, as it must on a node that does not read Docker.
- started:
    node2/notes:
      labels:
        com.docker.compose.project: notes
        traefik.http.routers.notes.rule: Host(`notes.example.org`)
        traefik.http.routers.notes.entrypoints: websecure
        traefik.http.routers.notes.tls: true
        traefik.http.routers.notes.middlewares: pool@docker
        traefik.http.middlewares.pool.headers.customRequestHeaders.X-Outrider-Copies: pool
- started:
    node1/notes:
      labels:
        com.docker.compose.project: notes
        traefik.http.routers.notes.rule: Host(`notes.example.org`)
        traefik.http.routers.notes.entrypoints: websecure
        traefik.http.routers.notes.tls: true
        traefik.http.routers.notes.middlewares: pool@docker
        traefik.http.middlewares.pool.headers.customRequestHeaders.X-Outrider-Copies: pool
