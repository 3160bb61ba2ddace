# No label says what the copies are. The first has a volume, so this node's own copy gets no client.
- started:
    node2/notes:
      volumes: ["notes_data:/data"]
      labels:
        com.docker.compose.project: notes
        traefik.http.routers.notes.rule: Host(`notes.example.org`)
        traefik.http.routers.notes.entrypoints: websecure
        traefik.http.routers.notes.tls: true
- started:
    node1/notes:
      volumes: ["notes_data:/data"]
      labels:
        com.docker.compose.project: notes
        traefik.http.routers.notes.rule: Host(`notes.example.org`)
        traefik.http.routers.notes.entrypoints: websecure
        traefik.http.routers.notes.tls: true
