# The wiki is closed for a migration, and its container is removed for a quarter of an hour. Visitors still get the page.
- started:
    node1/wiki:
      labels:
        traefik.http.routers.wiki.rule: Host(`wiki.example.org`)
        traefik.http.routers.wiki.entrypoints: websecure
        traefik.http.routers.wiki.tls: true
- closed:
    wiki.example.org: We are back at 14:00.
- removed: node1/wiki
- {}
- {}
- {}
- {}
- {}
- {}
- {}
