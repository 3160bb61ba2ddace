# A container on node2 has a pattern of hosts. services.yaml does not name it, so node1 only tells the line to add.
- started:
    node2/previews:
      labels:
        traefik.http.routers.previews.rule: HostRegexp(`^.+\.apps\.example\.org$`)
        traefik.http.routers.previews.entrypoints: websecure
        traefik.http.routers.previews.tls: true
