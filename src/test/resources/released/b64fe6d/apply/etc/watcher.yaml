# This node, made by bootstrap.sh from helm-free-deploy/outrider/watcher.yaml.in. What you change here is yours: it is written once.
node: node1.example.org
haproxy:
  socket: /run/haproxy/admin.sock
  master_socket: /run/haproxy/master.sock
  # TCP services are for this node, its containers and its peers, never for everybody.
  tcp_bind: "127.0.0.1"
  log: stdout
  # If you add builtin:haproxy-http: the proxies in front of this node, which alone may name a visitor's address in a header.
  trusted_proxies: []
traefik:
  http_entrypoint: web
  https_entrypoint: websecure
  metrics: "http://127.0.0.1:8082/metrics"
  # A container that refuses is passed over at once, before a check has noticed.
  passive_checks: true
templates:
  - {input: "builtin:haproxy-tcp", output: /etc/haproxy/conf.d/outrider.cfg}
  - {input: "builtin:traefik-http", output: /etc/traefik/dynamic/bolabaden.yaml}
api:
  # Only the nodes should reach this address. Changing calls want the token, which the command line takes from the same file.
  read_token_file: /etc/bolabaden/secrets/status_token
  listen: "127.0.0.1:9180"
  token_file: /etc/bolabaden/secrets/api_token
# What the registry may do here, so what whoever may push to it may: no commands, and passwords and certificates from these two
# directories alone. The second is the container's own and has Redis' password.
registry_may:
  run_commands: false
  read_files_in: [/etc/bolabaden/secrets/registry, /run/secrets]
  # What listens on this node's loopback alone is nobody's backend, unless the nodes themselves have such addresses.
  use_loopback: true
state_dir: /var/lib/outrider
# The nodes know each other by it: the same on all of them.
peers: {token_file: /etc/bolabaden/secrets/peers_token}
