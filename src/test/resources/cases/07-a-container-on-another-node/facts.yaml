# A container with Traefik's labels starts on node2. node1 answers for it, by a hop through its HAProxy.
- started:
    node2/wiki:
      labels:
        traefik.http.routers.wiki.rule: Host(`wiki.example.org`)
        traefik.http.routers.wiki.entrypoints: websecure
        traefik.http.routers.wiki.tls: true
