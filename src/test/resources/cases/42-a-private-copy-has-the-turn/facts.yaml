# The copies on the private node2 came first. The public node1 uses neither them nor its own, which would be a second writer.
- started:
    node2/wiki:
      labels:
        outrider.copies: one-at-a-time
        traefik.http.routers.wiki.rule: Host(`wiki.example.org`)
        traefik.http.routers.wiki.entrypoints: websecure
        traefik.http.routers.wiki.tls: true
    node2/mqtt:
      labels:
        outrider.copies: one-at-a-time
        traefik.tcp.routers.mqtt.rule: HostSNI(`mqtt.example.org`)
        traefik.tcp.routers.mqtt.entrypoints: websecure
        traefik.tcp.routers.mqtt.tls: true
    node2/notes:
      labels:
        traefik.http.routers.notes.rule: Host(`notes.example.org`)
        traefik.http.routers.notes.entrypoints: websecure
        traefik.http.routers.notes.tls: true
- started:
    node1/wiki:
      labels:
        outrider.copies: one-at-a-time
        traefik.http.routers.wiki.rule: Host(`wiki.example.org`)
        traefik.http.routers.wiki.entrypoints: websecure
        traefik.http.routers.wiki.tls: true
    node1/mqtt:
      labels:
        outrider.copies: one-at-a-time
        traefik.tcp.routers.mqtt.rule: HostSNI(`mqtt.example.org`)
        traefik.tcp.routers.mqtt.entrypoints: websecure
        traefik.tcp.routers.mqtt.tls: true
    node1/notes:
      labels:
        traefik.http.routers.notes.rule: Host(`notes.example.org`)
        traefik.http.routers.notes.entrypoints: websecure
        traefik.http.routers.notes.tls: true
