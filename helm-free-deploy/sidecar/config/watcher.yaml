node: sidecar
haproxy:
  socket: /run/haproxy/admin.sock
  master_socket: /run/haproxy/master.sock
  config: /etc/bolabaden/haproxy.cfg
# The status page and /metrics. For a Prometheus on another host or in a bridge network, write a private address of this host.
api: {listen: "127.0.0.1:9180"}
