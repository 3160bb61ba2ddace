# Two web servers, three Redis servers with their Sentinels, and a Prometheus. They have no passwords, and listen on loopback alone.
x-redis: &redis
  image: docker.io/library/redis:8.2-bookworm
  network_mode: host
  user: redis
  volumes: ["example:/var/tmp"]
  # A command is the program, its port, and further lines of its file. The file is written once, because a failover rewrites it.
  entrypoint:
    - sh
    - -ec
    - |
      port=$$1; shift
      mkdir -p /var/tmp/$$port; cd /var/tmp/$$port
      [ -e redis.conf ] || printf '%s\n' 'bind 127.0.0.1' "port $$port" "$$@" >redis.conf
      exec $$0 ./redis.conf

x-safe: &safe |
  appendonly yes
  min-replicas-to-write 1
  min-replicas-max-lag 2

x-watch: &watch |
  sentinel monitor redis-main 127.0.0.1 6391 2
  sentinel down-after-milliseconds redis-main 2000
  sentinel failover-timeout redis-main 10000

x-replica: &replica
  <<: *redis
  healthcheck:
    test: redis-cli -p $$PORT role | grep -qxE 'connected|master'
    interval: 3s
    start_period: 1m

# A Sentinel that starts after the replicas knows them at once.
x-sentinel: &sentinel
  <<: *redis
  depends_on: {redis2: {condition: service_healthy}, redis3: {condition: service_healthy}}

services:
  web1: {image: "docker.io/library/nginx:1.31", ports: ["127.0.0.1:8091:80"]}
  web2: {image: "docker.io/library/nginx:1.31", ports: ["127.0.0.1:8092:80"]}

  redis1: {<<: *redis, command: [redis-server, "6391", *safe]}
  redis2: {<<: *replica, command: [redis-server, "6392", *safe, replicaof 127.0.0.1 6391], environment: [PORT=6392]}
  redis3: {<<: *replica, command: [redis-server, "6393", *safe, replicaof 127.0.0.1 6391], environment: [PORT=6393]}

  sentinel1: {<<: *sentinel, command: [redis-sentinel, "26391", *watch]}
  sentinel2: {<<: *sentinel, command: [redis-sentinel, "26392", *watch]}
  sentinel3: {<<: *sentinel, command: [redis-sentinel, "26393", *watch]}

  prometheus:
    image: docker.io/prom/prometheus:v3
    network_mode: host
    command: [--config.file=/etc/prometheus/prometheus.yml, --storage.tsdb.path=/tmp/data, "--web.listen-address=127.0.0.1:9099"]
    volumes: ["./prometheus.yml:/etc/prometheus/prometheus.yml:ro,z"]

volumes:
  example:
