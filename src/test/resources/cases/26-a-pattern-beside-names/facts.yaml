# node1 passes the pattern of node2 on, but not the name with a login on node3, nor the name that node2 keeps to itself.
- started:
    node2/previews:
      labels:
        traefik.http.routers.previews.rule: HostRegexp(`^.+\.apps\.example\.org$`)
        traefik.http.routers.previews.entrypoints: websecure
        traefik.http.routers.previews.tls: true
    node2/logs:
      labels:
        traefik.http.routers.logs.rule: Host(`logs.apps.example.org`)
        traefik.http.routers.logs.entrypoints: websecure
        traefik.http.routers.logs.tls: true
        outrider.copies: this-node-only
    node3/admin:
      labels:
        traefik.http.routers.admin.rule: Host(`admin.apps.example.org`)
        traefik.http.routers.admin.entrypoints: websecure
        traefik.http.routers.admin.tls: true
        traefik.http.routers.admin.middlewares: staff
        traefik.http.middlewares.staff.basicauth.users: "ann:x"
