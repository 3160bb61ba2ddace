# The same application runs on node1 and node2. node1's visitors get the container's own router. Outrider's router to
# node2 stands by below it.
- started:
    node1/wiki:
      labels:
        traefik.http.routers.wiki.rule: Host(`wiki.example.org`)
        traefik.http.routers.wiki.entrypoints: websecure
        traefik.http.routers.wiki.tls: true
        outrider.copies: pool
    node2/wiki:
      labels:
        traefik.http.routers.wiki.rule: Host(`wiki.example.org`)
        traefik.http.routers.wiki.entrypoints: websecure
        traefik.http.routers.wiki.tls: true
        outrider.copies: pool
