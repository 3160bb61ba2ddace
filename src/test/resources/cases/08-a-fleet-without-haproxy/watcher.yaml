node: node1
discovery: {docker: /run/docker.sock}
traefik: {http_entrypoint: web, https_entrypoint: websecure}
templates:
  - {input: "builtin:traefik-http", output: /etc/traefik/dynamic/traefik.yaml}
