# A site and its database have their data on node3, and refused copies on node2. An updater removes all four, and starts only those on node2.
- started:
    node3/postgres:
      ports: ["15432:5432"]
      labels:
        outrider.tcp: 5432
        outrider.copies: single
    node3/notes:
      labels:
        traefik.http.routers.notes.rule: Host(`notes.example.org`)
        traefik.http.routers.notes.entrypoints: websecure
        traefik.http.routers.notes.tls: true
        outrider.copies: single
- started:
    node2/postgres:
      ports: ["15432:5432"]
      labels:
        outrider.tcp: 5432
        outrider.copies: single
    node2/notes:
      labels:
        traefik.http.routers.notes.rule: Host(`notes.example.org`)
        traefik.http.routers.notes.entrypoints: websecure
        traefik.http.routers.notes.tls: true
        outrider.copies: single
- removed: node2/postgres
- removed: node2/notes
- removed: node3/postgres
- removed: node3/notes
- started:
    node2/postgres:
      ports: ["15432:5432"]
      labels:
        outrider.tcp: 5432
        outrider.copies: single
    node2/notes:
      labels:
        traefik.http.routers.notes.rule: Host(`notes.example.org`)
        traefik.http.routers.notes.entrypoints: websecure
        traefik.http.routers.notes.tls: true
        outrider.copies: single
