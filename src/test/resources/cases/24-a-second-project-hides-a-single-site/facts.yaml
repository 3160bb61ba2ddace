# A copy of the folder is started on the same node. Its longer rule would win in Traefik, so the host is closed until one copy is removed.
- started:
    node3/notes:
      labels:
        com.docker.compose.project: notes
        traefik.http.routers.notes.rule: Host(`notes.example.org`)
        traefik.http.routers.notes.entrypoints: websecure
        traefik.http.routers.notes.tls: true
        outrider.copies: single
- started:
    node3/notes2:
      labels:
        com.docker.compose.project: notes2
        traefik.http.routers.notes2.rule: Host(`notes.example.org`) || Host(`www.example.org`)
        traefik.http.routers.notes2.entrypoints: websecure
        traefik.http.routers.notes2.tls: true
        outrider.copies: single
