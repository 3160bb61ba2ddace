# The only container of a pattern stops. The pattern is down, like any site.
- started:
    node2/previews:
      labels:
        traefik.http.routers.previews.rule: HostRegexp(`^.+\.apps\.example\.org$`)
        traefik.http.routers.previews.entrypoints: websecure
        traefik.http.routers.previews.tls: true
- stopped: node2/previews
