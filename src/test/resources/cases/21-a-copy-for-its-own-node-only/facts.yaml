# Each node has a log viewer of its own. When that of node1 is removed, node1 sends no visitor to that of node2.
- started:
    node1/logs:
      labels:
        outrider.copies: this-node-only
        traefik.http.routers.logs.rule: Host(`logs.example.org`)
        traefik.http.routers.logs.entrypoints: websecure
        traefik.http.routers.logs.tls: true
    node2/logs:
      labels:
        outrider.copies: this-node-only
        traefik.http.routers.logs.rule: Host(`logs.example.org`)
        traefik.http.routers.logs.entrypoints: websecure
        traefik.http.routers.logs.tls: true
- removed: node1/logs
