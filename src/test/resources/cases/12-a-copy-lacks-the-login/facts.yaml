# The copy on node2 has a login, and a later one on node3 has none. node1 sends no visitor round the login.
- started:
    node2/wiki:
      labels:
        traefik.http.routers.wiki.rule: Host(`wiki.example.org`)
        traefik.http.routers.wiki.entrypoints: websecure
        traefik.http.routers.wiki.tls: true
        outrider.copies: pool
        traefik.http.routers.wiki.middlewares: login
        traefik.http.middlewares.login.basicauth.usersfile: /etc/traefik/users
- started:
    node3/wiki:
      labels:
        traefik.http.routers.wiki.rule: Host(`wiki.example.org`)
        traefik.http.routers.wiki.entrypoints: websecure
        traefik.http.routers.wiki.tls: true
        outrider.copies: pool
