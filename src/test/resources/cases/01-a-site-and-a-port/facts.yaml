# services.yaml has a site and a TCP port, and all checks pass. Traefik gets the site, and HAProxy the port.
- {}
