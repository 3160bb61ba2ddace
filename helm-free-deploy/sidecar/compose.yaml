# HAProxy with Outrider beside it. In this folder: docker compose up --build --wait
# To get the newest fixes of the images, first run: docker compose pull && docker compose build --pull
name: sidecar

# Servers to try it on, and a Prometheus. Delete this line when the files in config/ name your own servers.
include: [example.yaml]

x-service: &service
  # Both containers reach whatever the host reaches, and each `bind` of haproxy.cfg is a port of the host.
  network_mode: host
  restart: always
  read_only: true
  cap_drop: [ALL]
  # SELinux would keep the containers from their mounts and from each other's sockets.
  security_opt: ["no-new-privileges:true", "label=disable"]
  logging: {driver: json-file, options: {max-size: 10m, max-file: "5"}}

services:
  haproxy:
    <<: *service
    image: docker.io/library/haproxy:3.2
    # HAProxy starts as root, so that it may bind ports such as 80, and serves as the user of haproxy.cfg. Its sockets get the group 99.
    user: "0:99"
    cap_add: [NET_BIND_SERVICE, SETUID, SETGID, KILL]
    command: [haproxy, -W, -S, "/run/haproxy/master.sock,mode,660", -f, /etc/haproxy/haproxy.cfg]
    volumes: ["./config:/etc/haproxy:ro", "sockets:/run/haproxy"]

  outrider:
    <<: *service
    # With 6 GB of free memory, Dockerfile.native builds an Outrider that takes about 200 MB less.
    build: {context: ../.., dockerfile: src/main/docker/Dockerfile.jvm}
    # The group of HAProxy's sockets.
    group_add: ["99"]
    volumes: ["./config:/etc/bolabaden:ro", "sockets:/run/haproxy", "state:/var/lib/outrider"]
    tmpfs: ["/tmp:mode=1777,size=64m"]

volumes:
  sockets:
  state:
