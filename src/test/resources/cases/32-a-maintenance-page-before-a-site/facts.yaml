# Another application that says pool is no second copy. Its higher priority gives it the clients, as on one host.
- started:
    node2/notes:
      labels:
        com.docker.compose.project: notes
        traefik.http.routers.notes.rule: Host(`notes.example.org`)
        traefik.http.routers.notes.entrypoints: websecure
        traefik.http.routers.notes.tls: true
- started:
    node3/sorry:
      labels:
        com.docker.compose.project: sorry
        traefik.http.routers.sorry.rule: Host(`notes.example.org`)
        traefik.http.routers.sorry.entrypoints: websecure
        traefik.http.routers.sorry.tls: true
        outrider.copies: pool
        traefik.http.routers.sorry.priority: 1000
