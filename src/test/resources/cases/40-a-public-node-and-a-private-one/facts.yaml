# node1 is public, and node2 is private. node1 serves neither photos nor mqtt, and does not miss them. The label publishes blog.
- started:
    node2/photos:
      labels:
        traefik.http.routers.photos.rule: Host(`photos.example.org`)
        traefik.http.routers.photos.entrypoints: websecure
        traefik.http.routers.photos.tls: true
    node2/blog:
      labels:
        outrider.public: true
        traefik.http.routers.blog.rule: Host(`blog.example.org`)
        traefik.http.routers.blog.entrypoints: websecure
        traefik.http.routers.blog.tls: true
    node2/mqtt:
      labels:
        traefik.tcp.routers.mqtt.rule: HostSNI(`mqtt.example.org`)
        traefik.tcp.routers.mqtt.entrypoints: websecure
        traefik.tcp.routers.mqtt.tls: true
