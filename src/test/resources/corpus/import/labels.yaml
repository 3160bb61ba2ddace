services:
  help:
    ports: ["8081:80"]
    labels:
      - traefik.http.routers.help.rule=Host(`shop.example.org`) && PathPrefix(`/help`)
      - traefik.http.routers.help.tls=true
      - traefik.http.routers.help.tls.certresolver=le
      - traefik.http.routers.help.middlewares=strip,gzip,office@docker
      - traefik.http.middlewares.strip.stripprefix.prefixes=/help
      - traefik.http.middlewares.gzip.compress=true
      - traefik.http.middlewares.office.ipallowlist.sourcerange=10.8.0.0/24, 192.0.2.7
      - traefik.http.services.help.loadbalancer.sticky.cookie=true
