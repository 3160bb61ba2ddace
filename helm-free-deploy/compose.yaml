# One node, without swarm or cluster. bootstrap.sh creates and checks what this file needs. It copies this directory to
# /var/lib/bolabaden/bundle and links a .env there, so that `docker compose` in that copy uses this node's settings and profiles:
#
#   edge           traefik (HTTP and TLS), haproxy (TCP), outrider
#   discovery      docker-filter, by which traefik and outrider see the containers; bootstrap.sh adds it for DISCOVERY=yes
#   redis          one redis and one sentinel of a set of three or more nodes
#   observability  prometheus, loki, alloy with its filter, grafana; on one node or two
#   loki-gate      loki-gate, by which the other nodes send Loki their logs; bootstrap.sh adds it if LOKI_URL names this node
#   logs           alloy with its filter, which sends this node's logs to LOKI_URL; on the other nodes
#
# Configuration is below BOLABADEN_ETC and data below BOLABADEN_STATE; bootstrap.sh creates both. Mount directories, not single files: the
# mount of a file keeps showing the old content after the file is replaced by a rename.
name: bolabaden

x-logging: &logging
  driver: json-file
  options: {max-size: 10m, max-file: "5"}

x-service: &service
  # Not unless-stopped: after any signal sent through Docker, even for a reload, a container counts as stopped by hand.
  restart: always
  logging: *logging
  # SELinux would keep the containers from their mounts and from each other's sockets. A mount's option z does not open a socket.
  security_opt: ["no-new-privileges:true", "label=disable"]
  cap_drop: [ALL]

services:
  traefik:
    <<: *service
    profiles: [edge]
    image: docker.io/library/traefik:v3.7.23
    # On the host's network Traefik binds the public ports itself, and logs the clients' real addresses.
    network_mode: host
    read_only: true
    cap_add: [NET_BIND_SERVICE]
    # Traefik looks for a container of the host's network at these names. DNS would add the search domain, whose wildcard names other hosts.
    # With extra_hosts Docker leaves out the host's /etc/hosts, so bootstrap.sh adds those names in compose.hosts.yaml.
    extra_hosts: ["host.docker.internal:127.0.0.1", "host.containers.internal:127.0.0.1"]
    environment:
      CF_DNS_API_TOKEN_FILE: /run/secrets/cf_api_token
    secrets: [cf_api_token]
    volumes:
      - {type: bind, source: "${BOLABADEN_ETC:-/etc/bolabaden}/traefik", target: /etc/traefik, read_only: true, bind: {create_host_path: false}}
      - {type: bind, source: "${BOLABADEN_STATE:-/var/lib/bolabaden}/traefik", target: /var/lib/traefik, bind: {create_host_path: false}}
      - {type: bind, source: "${BOLABADEN_STATE:-/var/lib/bolabaden}/docker-filter", target: /run/docker-filter, read_only: true, bind: {create_host_path: false}}
      # The authorities and certificates that services.yaml names, under the path that Outrider writes for them.
      - {type: bind, source: "${BOLABADEN_ETC:-/etc/bolabaden}/secrets/registry", target: /etc/bolabaden/secrets/registry, read_only: true, bind: {create_host_path: false}}
      # Traefik empties this at its start and downloads the catalogue's plugins into it, so two Traefiks cannot share it.
      - {type: tmpfs, target: /plugins-storage}
      - {type: bind, source: "${BOLABADEN_ETC:-/etc/bolabaden}/traefik/plugins-local", target: /plugins-local, read_only: true, bind: {create_host_path: false}}
      # The middleware buffering keeps large bodies here.
      - {type: bind, source: "${BOLABADEN_STATE:-/var/lib/bolabaden}/traefik/outrider-tmp", target: /tmp, bind: {create_host_path: false}}
    healthcheck: {test: ["CMD", "traefik", "healthcheck"], interval: 10s, timeout: 3s, retries: 3, start_period: 10s}
    stop_grace_period: 30s

  haproxy:
    <<: *service
    profiles: [edge]
    # Keep this version equal to the HAProxy in Outrider's image, which validates the configuration for this container.
    image: docker.io/library/haproxy:3.2.31
    network_mode: host
    read_only: true
    # The image's own user. Its sockets are given to its group, which outrider is in.
    user: "99:99"
    # The group that may read the authorities and certificates which services.yaml names.
    group_add: ["65532"]
    command: ["haproxy", "-W", "-S", "/run/haproxy/master.sock,mode,660", "-f", "/etc/haproxy/base.cfg", "-f", "/etc/haproxy/conf.d"]
    ulimits: {nofile: {soft: 65536, hard: 65536}}
    volumes:
      - {type: bind, source: "${BOLABADEN_ETC:-/etc/bolabaden}/haproxy", target: /etc/haproxy, read_only: true, bind: {create_host_path: false}}
      - {type: bind, source: "${BOLABADEN_ETC:-/etc/bolabaden}/secrets/registry", target: /etc/bolabaden/secrets/registry, read_only: true, bind: {create_host_path: false}}
      - {type: bind, source: "${BOLABADEN_STATE:-/var/lib/bolabaden}/haproxy-run", target: /run/haproxy, bind: {create_host_path: false}}
    healthcheck:
      test: ["CMD", "bash", "-c", "exec 3<>/dev/tcp/127.0.0.1/8404 && printf 'GET /healthz HTTP/1.0\\r\\n\\r\\n' >&3 && grep -q ' 200 ' <&3"]
      interval: 10s
      timeout: 3s
      retries: 3
      start_period: 5s
    # Sessions still open after this time are cut. HAProxy itself would wait for the last one.
    stop_grace_period: 30s

  outrider:
    <<: *service
    profiles: [edge]
    image: outrider-edge:0.8.0
    build:
      context: ..
      dockerfile: src/main/docker/Dockerfile.edge
      args: {OUTRIDER: "outrider:0.8.0", HAPROXY: "3.2.31"}
    # Outrider checks backends on the host's loopback too, and peers reach it at NODE_ADDRESS.
    network_mode: host
    read_only: true
    user: "65532:65532"
    # The group of HAProxy's sockets.
    group_add: ["99"]
    ulimits: {nofile: {soft: 65536, hard: 65536}}
    mem_limit: 768m
    secrets: [redis_password]
    volumes:
      - {type: bind, source: "${BOLABADEN_ETC:-/etc/bolabaden}", target: /etc/bolabaden, read_only: true, bind: {create_host_path: false}}
      - {type: bind, source: "${BOLABADEN_ETC:-/etc/bolabaden}/haproxy/conf.d", target: /etc/haproxy/conf.d, bind: {create_host_path: false}}
      - {type: bind, source: "${BOLABADEN_ETC:-/etc/bolabaden}/traefik/dynamic", target: /etc/traefik/dynamic, bind: {create_host_path: false}}
      - {type: bind, source: "${BOLABADEN_STATE:-/var/lib/bolabaden}/haproxy-run", target: /run/haproxy, bind: {create_host_path: false}}
      - {type: bind, source: "${BOLABADEN_STATE:-/var/lib/bolabaden}/outrider", target: /var/lib/outrider, bind: {create_host_path: false}}
      - {type: bind, source: "${BOLABADEN_ETC:-/etc/bolabaden}/registry", target: /etc/bolabaden/registry, bind: {create_host_path: false}}
      - {type: bind, source: "${BOLABADEN_STATE:-/var/lib/bolabaden}/docker-filter", target: /run/docker-filter, read_only: true, bind: {create_host_path: false}}
      # Here Outrider tells the filter which containers to keep from Traefik.
      - {type: bind, source: "${BOLABADEN_STATE:-/var/lib/bolabaden}/docker-filter/outrider", target: /run/docker-filter/outrider, bind: {create_host_path: false}}
    tmpfs: ["/tmp:mode=1777,size=64m"]
    # The timeouts are long enough for the JVM build on a small host.
    healthcheck: {test: ["CMD", "/usr/bin/outrider", "status", "--live"], interval: 10s, timeout: 10s, retries: 3, start_period: 30s}
    # No depends_on: Traefik, HAProxy and Outrider may start in any order.

  docker-filter:
    <<: *service
    profiles: [discovery]
    image: docker.io/library/haproxy:3.2.31
    network_mode: none
    read_only: true
    # The filter runs as root to open Docker's socket. Traefik opens the filter's socket as root, and Outrider by the group 65532.
    user: "0:65532"
    # A Docker that restarts with live-restore makes a new socket, while this mount keeps the deleted one. The filter then ends, and Docker
    # starts it with a new mount. A mount of the socket's directory would show the filter all of the host's /run.
    command: &filter-command
      - sh
      - -c
      - |
        haproxy -db -f /etc/haproxy/haproxy.cfg &
        trap 'kill $$!' EXIT
        trap exit USR1 TERM
        while kill -0 $$! && [ "$$(stat -c %h /var/run/docker.sock)" != 0 ]; do sleep 2; done
    volumes:
      - {type: bind, source: "${BOLABADEN_ETC:-/etc/bolabaden}/docker-filter", target: /etc/haproxy, read_only: true, bind: {create_host_path: false}}
      - {type: bind, source: "${BOLABADEN_STATE:-/var/lib/bolabaden}/docker-filter", target: /run/docker-filter, bind: {create_host_path: false}}
      - {type: bind, source: /var/run/docker.sock, target: /var/run/docker.sock, read_only: true}
    healthcheck: &filter-health
      test: ["CMD", "bash", "-c", "exec 3<>/dev/tcp/127.0.0.1/2375 && printf 'GET /_ping HTTP/1.0\\r\\n\\r\\n' >&3 && grep -q ' 200 ' <&3"]
      interval: 10s
      timeout: 3s
      retries: 3
      start_period: 5s

  redis:
    <<: *service
    profiles: [redis]
    image: docker.io/library/redis:8.2.13-bookworm
    network_mode: host
    read_only: true
    user: "999:999"
    # The health check needs this group to read the password.
    group_add: ["65532"]
    # The image's entrypoint would load modules, which write into redis.conf and the snapshots. Redis 7.4 could then read neither.
    entrypoint: ["sh", "-c", "umask 077 && exec \"$$@\"", "sh"]
    # redis.conf is in the state directory, because Redis rewrites it when its role changes.
    command: ["redis-server", "/data/redis.conf"]
    secrets: [redis_password]
    volumes:
      - {type: bind, source: "${BOLABADEN_STATE:-/var/lib/bolabaden}/redis", target: /data, bind: {create_host_path: false}}
    healthcheck:
      test: ["CMD-SHELL", "REDISCLI_AUTH=$$(cat /run/secrets/redis_password) redis-cli -h ${NODE_ADDRESS:?is in node.env} -p 6380 ping | grep -q PONG"]
      interval: 10s
      timeout: 3s
      retries: 3
      start_period: 30s
    # Gives Redis time to write its last snapshot.
    stop_grace_period: 60s

  sentinel:
    <<: *service
    profiles: [redis]
    image: docker.io/library/redis:8.2.13-bookworm
    network_mode: host
    read_only: true
    user: "999:999"
    command: ["redis-sentinel", "/data/sentinel.conf"]
    volumes:
      - {type: bind, source: "${BOLABADEN_STATE:-/var/lib/bolabaden}/sentinel", target: /data, bind: {create_host_path: false}}
    healthcheck:
      # NOAUTH counts as healthy, because this check does not know the Sentinel's password.
      test: ["CMD-SHELL", "redis-cli -h ${NODE_ADDRESS:?is in node.env} -p 26379 ping 2>&1 | grep -qE 'PONG|NOAUTH'"]
      interval: 10s
      timeout: 3s
      retries: 3
      start_period: 5s

  prometheus:
    <<: *service
    profiles: [observability]
    image: docker.io/prom/prometheus:v3.17.0
    network_mode: host
    read_only: true
    user: "65534:65534"
    command:
      - --config.file=/etc/prometheus/scrape-file-sd.yml
      - --storage.tsdb.path=/prometheus
      - --storage.tsdb.retention.time=30d
      - --web.listen-address=127.0.0.1:9090
    volumes:
      - {type: bind, source: "${BOLABADEN_ETC:-/etc/bolabaden}/prometheus", target: /etc/prometheus, read_only: true, bind: {create_host_path: false}}
      - {type: bind, source: "${BOLABADEN_STATE:-/var/lib/bolabaden}/prometheus", target: /prometheus, bind: {create_host_path: false}}
    healthcheck: {test: ["CMD", "promtool", "check", "healthy", "--url=http://127.0.0.1:9090"], interval: 15s, timeout: 3s, retries: 3, start_period: 30s}

  loki:
    <<: *service
    profiles: [observability]
    image: docker.io/grafana/loki:3.7.9
    network_mode: host
    read_only: true
    user: "10001:10001"
    command: ["-config.file=/etc/loki/loki.yaml"]
    # The compactor copies its lists of expired chunks to /tmp, and deletes nothing if it cannot.
    tmpfs: ["/tmp:mode=1777,size=64m"]
    volumes:
      - {type: bind, source: "${BOLABADEN_ETC:-/etc/bolabaden}/loki", target: /etc/loki, read_only: true, bind: {create_host_path: false}}
      - {type: bind, source: "${BOLABADEN_STATE:-/var/lib/bolabaden}/loki", target: /loki, bind: {create_host_path: false}}
    # Loki runs its own health check, because the image has no other program.
    healthcheck:
      test: ["CMD", "/usr/bin/loki", "-health", "-health.url=http://127.0.0.1:3100/ready"]
      interval: 15s
      timeout: 3s
      retries: 5
      start_period: 60s

  loki-gate:
    <<: *service
    profiles: [loki-gate]
    image: docker.io/library/haproxy:3.2.31
    network_mode: host
    read_only: true
    user: "99:99"
    command: ["haproxy", "-W", "-db", "-f", "/etc/haproxy/haproxy.cfg"]
    volumes:
      - {type: bind, source: "${BOLABADEN_ETC:-/etc/bolabaden}/loki", target: /etc/haproxy, read_only: true, bind: {create_host_path: false}}
    healthcheck:
      test: ["CMD", "bash", "-c", "exec 3<>/dev/tcp/${NODE_ADDRESS:?is in node.env}/3100 && printf 'GET / HTTP/1.0\\r\\n\\r\\n' >&3 && grep -q ' 401 ' <&3"]
      interval: 10s
      timeout: 3s
      retries: 3
      start_period: 5s

  alloy-filter:
    <<: *service
    profiles: [observability, logs]
    image: docker.io/library/haproxy:3.2.31
    network_mode: none
    read_only: true
    user: "0:0"
    command: *filter-command
    volumes:
      - {type: bind, source: "${BOLABADEN_ETC:-/etc/bolabaden}/alloy", target: /etc/haproxy, read_only: true, bind: {create_host_path: false}}
      - {type: bind, source: "${BOLABADEN_STATE:-/var/lib/bolabaden}/alloy", target: /alloy, bind: {create_host_path: false}}
      - {type: bind, source: /var/run/docker.sock, target: /var/run/docker.sock, read_only: true}
    healthcheck: *filter-health

  alloy:
    <<: *service
    profiles: [observability, logs]
    image: docker.io/grafana/alloy:v1.23.0
    network_mode: host
    # Alloy reads Docker by the socket of alloy-filter in /alloy, which is root's.
    user: "0:0"
    # The image's /var/lib/alloy is 473:473 with mode 770, which root cannot enter without capabilities. So the data are at /alloy.
    command: ["run", "--disable-reporting", "--server.http.listen-addr=127.0.0.1:12345", "--storage.path=/alloy", "/etc/alloy/outrider.alloy"]
    environment:
      NODE: ${NODE:?is in node.env}
      LOKI_URL: ${LOKI_URL:-http://127.0.0.1:3100/loki/api/v1/push}
    volumes:
      - {type: bind, source: "${BOLABADEN_ETC:-/etc/bolabaden}/alloy", target: /etc/alloy, read_only: true, bind: {create_host_path: false}}
      - {type: bind, source: "${BOLABADEN_STATE:-/var/lib/bolabaden}/alloy", target: /alloy, bind: {create_host_path: false}}
    healthcheck:
      test: ["CMD", "bash", "-c", "exec 3<>/dev/tcp/127.0.0.1/12345 && printf 'GET /-/ready HTTP/1.0\\r\\n\\r\\n' >&3 && grep -q ' 200 ' <&3"]
      interval: 15s
      timeout: 3s
      retries: 3
      start_period: 30s

  grafana:
    <<: *service
    profiles: [observability]
    image: docker.io/grafana/grafana:12.4.16
    network_mode: host
    user: "472:472"
    environment:
      GF_SERVER_HTTP_ADDR: 127.0.0.1
      GF_SECURITY_ADMIN_PASSWORD__FILE: /run/secrets/grafana_password
      GF_ANALYTICS_REPORTING_ENABLED: "false"
      GF_USERS_ALLOW_SIGN_UP: "false"
    secrets: [grafana_password]
    volumes:
      - {type: bind, source: "${BOLABADEN_ETC:-/etc/bolabaden}/grafana/provisioning", target: /etc/grafana/provisioning, read_only: true, bind: {create_host_path: false}}
      - {type: bind, source: "${BOLABADEN_ETC:-/etc/bolabaden}/grafana/dashboards", target: /var/lib/grafana/dashboards/outrider, read_only: true, bind: {create_host_path: false}}
      - {type: bind, source: "${BOLABADEN_STATE:-/var/lib/bolabaden}/grafana", target: /var/lib/grafana, bind: {create_host_path: false}}
    healthcheck: {test: ["CMD", "curl", "-fs", "http://127.0.0.1:3000/api/health"], interval: 15s, timeout: 3s, retries: 3, start_period: 60s}

secrets:
  cf_api_token: {file: "${BOLABADEN_ETC:-/etc/bolabaden}/secrets/cf_api_token"}
  redis_password: {file: "${BOLABADEN_ETC:-/etc/bolabaden}/secrets/redis_password"}
  grafana_password: {file: "${BOLABADEN_ETC:-/etc/bolabaden}/secrets/grafana_password"}
