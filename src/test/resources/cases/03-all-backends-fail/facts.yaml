# Both backends of a site refuse connections, so the site is down. Traefik keeps them under its own check, so they can
# come back without Outrider.
- {}
- checks_fail:
    www.example.org/node2:8080: refused
    www.example.org/node3:8080: refused
