# node2's copy of a pattern has the turn. The name of node3's stopped, local container goes neither there nor to the standby on node1.
- started:
    node2/tenants:
      labels:
        traefik.http.routers.tenants.rule: HostRegexp(`^.+\.apps\.example\.org$`)
        traefik.http.routers.tenants.entrypoints: websecure
        traefik.http.routers.tenants.tls: true
        outrider.copies: one-at-a-time
    node3/logs:
      labels:
        traefik.http.routers.logs.rule: Host(`logs.apps.example.org`)
        traefik.http.routers.logs.entrypoints: websecure
        traefik.http.routers.logs.tls: true
        outrider.copies: this-node-only
- started:
    node1/tenants:
      labels:
        traefik.http.routers.tenants.rule: HostRegexp(`^.+\.apps\.example\.org$`)
        traefik.http.routers.tenants.entrypoints: websecure
        traefik.http.routers.tenants.tls: true
        outrider.copies: one-at-a-time
- stopped: node3/logs
