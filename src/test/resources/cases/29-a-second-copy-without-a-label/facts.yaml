# No label says what the copies are. The first one holds the name, so this node's own copy gets no client.
- started:
    node2/notes:
      labels:
        com.docker.compose.project: notes
        traefik.http.routers.notes.rule: Host(`notes.example.org`)
        traefik.http.routers.notes.entrypoints: websecure
        traefik.http.routers.notes.tls: true
- started:
    node1/notes:
      labels:
        com.docker.compose.project: notes
        traefik.http.routers.notes.rule: Host(`notes.example.org`)
        traefik.http.routers.notes.entrypoints: websecure
        traefik.http.routers.notes.tls: true
