# This node. "outrider schema watcher" prints its schema for an editor.
#node: node1.example.org
#haproxy: {socket: /run/haproxy/admin.sock, master_socket: /run/haproxy/master.sock, trusted_proxies: []}
#templates:
#  - {input: "builtin:haproxy-tcp", output: /etc/haproxy/haproxy.cfg}
#  - {input: "builtin:traefik-http", output: /etc/traefik/dynamic/bolabaden.yaml}
# Where the other nodes, Prometheus and the status page reach this one: a private address, never a public one.
api: {listen: "127.0.0.1:9180"}
# With a distribution.yaml, services.yaml may run no commands and read no files on this node. To let it name passwords and certificates:
#registry_may: {read_files_in: /etc/bolabaden/secrets/registry}
state_dir: /var/lib/outrider
