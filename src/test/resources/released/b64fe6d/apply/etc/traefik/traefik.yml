# Traefik's static configuration, made by bootstrap.sh from helm-free-deploy/traefik/traefik.yml.in.
# You may change this file. Then run bootstrap.sh, which keeps your changes and restarts Traefik without refusing a visitor.
global: {checkNewVersion: false, sendAnonymousUsage: false}

# With reusePort a new Traefik listens before the old one stops, so that an upgrade refuses nobody.
# aliasHeadersStrategy removes headers such as Remote_User, which applications read as the Remote-User that a login sets.
entryPoints:
  web:
    address: ":80"
    reusePort: true
    http: {aliasHeadersStrategy: delete}
  websecure:
    address: ":443"
    reusePort: true
    http: {aliasHeadersStrategy: delete}
    transport:
      # A client has readTimeout for its whole request, uploads included. Downloads, event streams and WebSockets have no limit.
      respondingTimeouts: {readTimeout: 10m, writeTimeout: 0s, idleTimeout: 180s}
      # As long as it is told to stop: new connections are taken until peers and DNS have noticed, then those at work end.
      lifeCycle: {requestAcceptGraceTimeout: 5s, graceTimeOut: 20s}
  # Health, metrics and API, for this node alone. Not at Traefik's own 8080, which many a container wants.
  metrics:
    address: "127.0.0.1:8082"
    reusePort: true
    http: {aliasHeadersStrategy: delete}

ping: {entryPoint: metrics}
# Outrider sees by it which routers there are besides its own, so that it goes round no login.
api: {dashboard: false}
metrics:
  prometheus: {entryPoint: metrics, addRoutersLabels: true, addServicesLabels: true, addEntryPointsLabels: true}

# What Outrider renders, and dynamic/certificates.yaml. Directories, because files are replaced by renames.
providers:
  providersThrottleDuration: 200ms
  file: {directory: /etc/traefik/dynamic, watch: true}

# Certificates by DNS-01: each node gets its own, nothing is synchronised, and no port has to be open for it.
certificatesResolvers:
  cloudflare:
    acme:
      email: "admin@example.org"
      caServer: "http://127.0.0.1:9/directory"
      storage: /var/lib/traefik/acme.json
      keyType: EC256
      dnsChallenge:
        # The token is in CF_DNS_API_TOKEN_FILE; it may edit this zone's DNS and nothing else.
        provider: cloudflare
        resolvers: ["1.1.1.1:53", "8.8.8.8:53"]

# Backends that are other nodes' edges are asked with their own certificates checked; how many idle connections are kept to each.
# A stopped container's address answers nothing. After dialTimeout, which outlasts one lost packet, another node asks the next copy.
serversTransport: {maxIdleConnsPerHost: 64, forwardingTimeouts: {dialTimeout: 1200ms}}

log: {level: INFO, format: json}
accessLog:
  format: json
  fields: {headers: {defaultMode: drop}}
