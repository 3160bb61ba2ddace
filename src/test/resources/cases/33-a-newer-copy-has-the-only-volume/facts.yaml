# The first copy may keep its data in the container itself, so a newer copy does not displace it by a volume.
- started:
    node2/notes:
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
