# After an edit: docker compose restart outrider
# Any name for this host. The status page, the log and the metrics show it.
node: sidecar
# These are paths inside the containers, where this folder is /etc/bolabaden. Leave them as they are.
haproxy:
  follow: /run/haproxy/admin.sock
  master_socket: /run/haproxy/master.sock
  config: /etc/bolabaden/haproxy.cfg
# The status page and /metrics. For a Prometheus on another host or in a bridge network, write a private address of this host.
api: {listen: "127.0.0.1:9180"}
