# The volume is only a cache, and the header says that the copies are a pool.
- started:
    node2/notes:
      volumes: ["notes_cache:/cache"]
      labels:
        com.docker.compose.project: notes
        traefik.http.routers.notes.rule: Host(`notes.example.org`)
        traefik.http.routers.notes.entrypoints: websecure
        traefik.http.routers.notes.tls: true
        traefik.http.routers.notes.middlewares: pool@docker
        traefik.http.middlewares.pool.headers.customRequestHeaders.X-Outrider-Copies: pool
- started:
    node1/notes:
      volumes: ["notes_cache:/cache"]
      labels:
        com.docker.compose.project: notes
        traefik.http.routers.notes.rule: Host(`notes.example.org`)
        traefik.http.routers.notes.entrypoints: websecure
        traefik.http.routers.notes.tls: true
        traefik.http.routers.notes.middlewares: pool@docker
        traefik.http.middlewares.pool.headers.customRequestHeaders.X-Outrider-Copies: pool
