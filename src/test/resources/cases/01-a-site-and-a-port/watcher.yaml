node: node1
haproxy: {socket: /run/haproxy/admin.sock, tcp_bind: 127.0.0.1}
traefik: {http_entrypoint: web, https_entrypoint: websecure, api: "http://127.0.0.1:8080"}
templates:
  - {input: "builtin:haproxy-tcp", output: /etc/haproxy/conf.d/haproxy.cfg}
  - {input: "builtin:traefik-http", output: /etc/traefik/dynamic/traefik.yaml}
