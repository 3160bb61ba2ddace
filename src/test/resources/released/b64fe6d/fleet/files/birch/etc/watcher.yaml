node: birch
source: services.yaml
state_dir: /var/opt/birch/state
api: {listen: '10.99.0.12:9180'}
peers: {token_file: /var/opt/peers_token}
discovery: {ca_file: /var/opt/nodes-ca.pem}
templates: [{input: 'builtin:traefik-http', output: /var/opt/birch/dynamic/outrider.yaml}, {input: 'builtin:haproxy-tcp', output: /var/opt/birch/haproxy/tcp.cfg}]
certificates: {email: admin@example.org, directory: 'https://10.99.0.53:14000/dir', ca_file: /var/opt/acme-ca.pem, import_dir: /var/opt/birch/import}
registry_may: {use_loopback: true}
traefik: {http_entrypoint: web, https_entrypoint: websecure}
haproxy: {socket: /var/opt/birch/admin.sock, master_socket: /var/opt/birch/master.sock}
