node: douglas
state_dir: /var/opt/douglas/state
api: {listen: '10.99.0.14:9180', agent_check: '127.0.0.1:9181'}
peers: {token_file: /var/opt/peers_token}
templates: [{input: 'builtin:haproxy-http', output: /var/opt/douglas/haproxy/tcp.cfg}]
certificates: {email: admin@example.org, directory: 'https://10.99.0.53:14000/dir', ca_file: /var/opt/acme-ca.pem, import_dir: /var/opt/douglas/import}
haproxy: {socket: /var/opt/douglas/admin.sock, master_socket: /var/opt/douglas/master.sock}
registry_may: {use_loopback: true}
