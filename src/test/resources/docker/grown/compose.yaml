# The labels of a host that has grown for years, before Outrider came, and those of its pools. Each host runs it with its name as NODE and as its profile.
name: stack

x-application: &application
  image: nginx:1.31
  networks: [web]
  volumes: ["./application.conf:/etc/nginx/nginx.conf:ro", "./certs/${NODE}:/certs:ro"]

networks:
  web: {}
  control: {}

services:
  proxy:
    image: traefik:v3.7.23
    container_name: proxy
    user: "${PROXY_USER:-0:0}"
    networks: [web, control]
    ports: ["80:80", "443:443"]
    depends_on: [docker-api]
    volumes: ["./dynamic:/dynamic:ro", "./certs/${NODE}:/certs:ro", "./plugins:/plugins-local:ro"]
    command:
      - --global.checkNewVersion=false
      - --api.insecure=true
      - --experimental.localPlugins.refuse.moduleName=example.org/refuse
      - --serversTransport.insecureSkipVerify=true
      - --providers.file.directory=/dynamic
      - --providers.docker.endpoint=tcp://docker-api:2375
      - --providers.docker.exposedByDefault=false
      - --providers.docker.network=stack_web
      - --providers.docker.defaultRule=Host(`{{ normalize .Name }}.example.org`) || Host(`{{ normalize .ContainerName }}.example.org`) || Host(`{{ normalize .ContainerName }}.${NODE}.example.org`)
      - --entryPoints.web.address=:80
      - --entryPoints.web.http.redirections.entryPoint.to=websecure
      - --entryPoints.websecure.address=:443
      - --entryPoints.websecure.http.tls=true
      - --entryPoints.websecure.http.middlewares=banned@file,without-www@file
    labels:
      - traefik.enable=true
      - traefik.http.routers.proxy.rule=Host(`proxy.${NODE}.example.org`) || Host(`proxy.example.org`)
      - traefik.http.routers.proxy.service=api@internal
      - traefik.http.services.proxy.loadbalancer.server.port=8080
      - outrider.copies=pool

  docker-api:
    image: nginx:1.31
    networks: [control]
    volumes: ["./helpers.conf:/etc/nginx/nginx.conf:ro", "/run/docker.sock:/run/docker.sock"]

  login:
    image: nginx:1.31
    networks: [control]
    volumes: ["./helpers.conf:/etc/nginx/nginx.conf:ro"]

  # Twins on all hosts.
  signin:
    <<: *application
    container_name: signin
    hostname: signin_${NODE}
    labels:
      - traefik.enable=true
      - traefik.http.routers.signin.rule=Host(`signin.${NODE}.example.org`) || Host(`signin.example.org`)
      - traefik.http.services.signin.loadbalancer.server.port=80
      - outrider.copies=pool

  # Shows its own host, behind a login.
  logs:
    <<: *application
    container_name: logs
    hostname: logs_${NODE}
    labels:
      - traefik.enable=true
      - traefik.http.routers.logs.middlewares=key@file
      - traefik.http.services.logs.loadbalancer.server.port=80
      - outrider.copies=pool

  # The bare domain, which the catch-all names too.
  front:
    <<: *application
    profiles: [n1, n2]
    container_name: front
    hostname: front_${NODE}
    labels:
      - traefik.enable=true
      - traefik.http.routers.front.rule=Host(`${NODE}.example.org`) || Host(`example.org`)
      - traefik.http.services.front.loadbalancer.server.port=80
      - outrider.copies=pool

  # Has data of its own. The profile "mistake" starts a second copy.
  ledger:
    <<: *application
    profiles: [n2, mistake]
    container_name: ledger
    hostname: ledger_${NODE}
    labels:
      - traefik.enable=true
      - traefik.http.routers.ledger.rule=Host(`ledger.example.org`)
      - traefik.http.routers.ledger.entrypoints=websecure
      - traefik.http.routers.ledger.tls=true
      - traefik.http.services.ledger.loadbalancer.server.port=80

  # Neither a rule nor a port.
  wiki:
    <<: *application
    profiles: [n1]
    container_name: wiki
    hostname: wiki_${NODE}
    expose: [80]
    labels: [traefik.enable=true]

  # Checked by Docker and by Traefik.
  manual:
    <<: *application
    profiles: [n1]
    container_name: manual
    hostname: manual_${NODE}
    ports: ["127.0.0.1:8800:80"]
    healthcheck: {test: [CMD, bash, -c, "</dev/tcp/127.0.0.1/80"], interval: 5s}
    labels:
      - traefik.enable=true
      - traefik.http.routers.manual.rule=Host(`manual.${NODE}.example.org`) || Host(`manual.example.org`)
      - traefik.http.services.manual.loadbalancer.server.port=80
      - traefik.http.services.manual.loadbalancer.healthcheck.path=/

  # Two containers share a host by three routers. The profile "apart" starts the second one on another node.
  mesh:
    <<: *application
    profiles: [n1]
    container_name: mesh
    hostname: mesh_${NODE}
    labels:
      - traefik.enable=true
      - traefik.http.routers.mesh.rule=Host(`mesh.${NODE}.example.org`) || Host(`mesh.example.org`)
      - traefik.http.routers.mesh.service=mesh
      - traefik.http.services.mesh.loadbalancer.server.port=8081
      - traefik.http.routers.figures.rule=PathPrefix(`/figures`) && (Host(`mesh.${NODE}.example.org`) || Host(`mesh.example.org`))
      - traefik.http.routers.figures.service=figures
      - traefik.http.services.figures.loadbalancer.server.port=9090
  mesh-ui:
    <<: *application
    profiles: [n1, apart]
    container_name: mesh-ui
    hostname: mesh-ui_${NODE}
    labels:
      - traefik.enable=true
      - traefik.http.routers.mesh-ui.rule=(Path(`/ui.css`) || PathPrefix(`/ui`)) && (Host(`mesh.${NODE}.example.org`) || Host(`mesh.example.org`))
      - traefik.http.services.mesh-ui.loadbalancer.server.port=80

  # Speaks HTTPS itself, and has another port for some paths.
  player:
    <<: *application
    profiles: [n2]
    container_name: player
    hostname: player_${NODE}
    labels:
      - traefik.enable=true
      - traefik.http.routers.player.rule=Host(`player.${NODE}.example.org`) || Host(`player.example.org`)
      - traefik.http.routers.player.service=player
      - traefik.http.services.player.loadbalancer.server.scheme=https
      - traefik.http.services.player.loadbalancer.server.port=8443
      - traefik.http.routers.playlists.rule=PathRegexp(`^/\w+/list[.]m3u8$$`) && (Host(`player.${NODE}.example.org`) || Host(`player.example.org`))
      - traefik.http.routers.playlists.service=playlists
      - traefik.http.services.playlists.loadbalancer.server.port=7000

  # Behind a login. Its former name only redirects.
  editor:
    <<: *application
    profiles: [n3]
    container_name: editor
    hostname: editor_${NODE}
    labels:
      - traefik.enable=true
      - traefik.http.services.editor.loadbalancer.server.port=80
      - traefik.http.routers.editor.middlewares=key@file
      - traefik.http.routers.ide.rule=Host(`ide.${NODE}.example.org`) || Host(`ide.example.org`)
      - traefik.http.routers.ide.middlewares=to-editor
      - traefik.http.middlewares.to-editor.redirectregex.regex=^https://ide
      - traefik.http.middlewares.to-editor.redirectregex.replacement=https://editor

  # These two end TLS themselves.
  store:
    <<: *application
    profiles: [n3]
    container_name: store
    hostname: store_${NODE}
    labels:
      - traefik.enable=true
      - traefik.tcp.routers.store.rule=HostSNI(`store.${NODE}.example.org`) || HostSNI(`store.example.org`)
      - traefik.tcp.routers.store.tls.passthrough=true
      - traefik.tcp.services.store.loadbalancer.server.port=8443
  cache:
    <<: *application
    profiles: [n2]
    container_name: cache
    hostname: cache_${NODE}
    ports: ["6379:8443"]
    labels:
      - traefik.enable=true
      - traefik.tcp.routers.cache.rule=HostSNI(`cache.${NODE}.example.org`) || HostSNI(`cache.example.org`)
      - traefik.tcp.routers.cache.tls.passthrough=true
      - traefik.tcp.services.cache.loadbalancer.server.port=8443
