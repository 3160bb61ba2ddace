# A container on node2 has a TCP router. node1's Traefik passes its connections on, and does not end their TLS.
- started:
    node2/mqtt:
      labels:
        traefik.tcp.routers.mqtt.rule: HostSNI(`mqtt.example.org`)
        traefik.tcp.routers.mqtt.entrypoints: websecure
        traefik.tcp.routers.mqtt.tls: true
