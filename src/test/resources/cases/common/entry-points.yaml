# The entry points of each node's Traefik, as its API lists them.
- name: web
  address: ":80"
- name: websecure
  address: ":443"
  forwardedHeaders: {trustedIPs: [10.8.0.0/24]}
  proxyProtocol: {trustedIPs: [10.8.0.0/24]}
