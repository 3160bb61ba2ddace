# A host that had its Traefik before Outrider came. What was added for Outrider is marked.
name: site

x-application: &application
  image: nginx:1.31
  volumes: ["./application.conf:/etc/nginx/nginx.conf:ro"]

services:
  traefik:
    image: traefik:v3.7.23
    ports: ["443:443"]
    volumes:
      - ./dynamic:/dynamic:ro
      - ./certificate:/certificate:ro
      - ./plugins:/plugins-local:ro
      - /run/docker.sock:/var/run/docker.sock:ro
    command:
      - --global.checkNewVersion=false
      - --api=true
      - --entryPoints.websecure.address=:443
      - --entryPoints.websecure.http.tls=true
      - --providers.docker.exposedByDefault=false
      - --providers.file.directory=/dynamic
      - --experimental.localPlugins.blocklist.moduleName=example.org/blocklist
      # Added for Outrider.
      - --entryPoints.websecure.proxyProtocol.trustedIPs=10.8.0.1,10.8.0.2,10.8.0.3

  # Added for Outrider.
  haproxy:
    image: haproxy:3.2.31
    restart: always
    network_mode: host
    command: [haproxy, -W, -S, /run/haproxy/master.sock, -f, /etc/haproxy/haproxy.cfg]
    volumes: ["/etc/haproxy:/etc/haproxy:ro", "/run/haproxy:/run/haproxy"]

  login:
    image: nginx:1.31
    volumes: ["./login.conf:/etc/nginx/nginx.conf:ro"]

  wiki:
    <<: *application
    profiles: [node1]
    hostname: wiki
    labels:
      traefik.enable: true
      traefik.http.routers.wiki.rule: Host(`wiki.example.org`)
      traefik.http.services.wiki.loadbalancer.server.port: 80

  forum:
    <<: *application
    profiles: [node2]
    hostname: forum
    labels:
      traefik.enable: true
      traefik.http.routers.forum.rule: Host(`forum.example.org`)
      traefik.http.routers.forum.middlewares: bans@file
      traefik.http.services.forum.loadbalancer.server.port: 80

  admin:
    <<: *application
    profiles: [node3]
    hostname: admin
    labels:
      traefik.enable: true
      traefik.http.routers.admin.rule: Host(`admin.example.org`)
      traefik.http.routers.admin.middlewares: login@file
      traefik.http.services.admin.loadbalancer.server.port: 80

  shop:
    <<: *application
    profiles: [node1, node2]
    hostname: shop-${NODE}
    labels:
      traefik.enable: true
      traefik.http.routers.shop.rule: Host(`shop.example.org`)
      traefik.http.services.shop.loadbalancer.server.port: 80
      # Added for Outrider.
      outrider.copies: pool
