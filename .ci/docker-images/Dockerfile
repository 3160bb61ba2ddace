# What stands in for the images of compose.yaml where no image registry can be reached: the same programs on Debian, started the
# same way, under the same names and users. `.ci/docker-hosts images` builds them.
FROM docker.io/library/debian:bookworm-slim AS packages
RUN groupadd -r -g 999 redis && useradd -r -g redis -u 999 redis \
    && apt-get update \
    && apt-get install -y --no-install-recommends nginx-light prometheus redis-server redis-sentinel \
    && rm -rf /var/lib/apt/lists/*

FROM packages AS nginx
RUN printf 'server { listen 80 default_server; location / { default_type text/plain; return 200 "served by $hostname\\n"; } }\n' \
    >/etc/nginx/sites-enabled/default
STOPSIGNAL SIGQUIT
CMD ["nginx", "-g", "daemon off;"]

FROM packages AS redis
WORKDIR /data
CMD ["redis-server"]

FROM packages AS prometheus
COPY --chmod=755 promtool /usr/local/bin/
USER nobody
WORKDIR /prometheus
ENTRYPOINT ["/bin/prometheus"]

FROM docker.io/library/debian:bookworm-slim AS haproxy
# The official image has the system's authorities, by which HAProxy verifies the other nodes unless discovery.ca_file is set.
RUN apt-get update && apt-get install -y --no-install-recommends ca-certificates && rm -rf /var/lib/apt/lists/*
RUN groupadd --gid 99 --system haproxy \
    && useradd --gid haproxy --system --uid 99 --no-create-home --home-dir /var/lib/haproxy haproxy
COPY haproxy /opt/haproxy
COPY --chmod=755 haproxy-entrypoint /usr/local/bin/docker-entrypoint.sh
RUN ln -s /opt/haproxy/haproxy /usr/local/sbin/haproxy && haproxy -v
STOPSIGNAL SIGUSR1
USER haproxy
ENTRYPOINT ["docker-entrypoint.sh"]

FROM docker.io/library/debian:bookworm-slim AS traefik
COPY internet.pem /etc/ssl/certs/ca-certificates.crt
COPY --chmod=755 traefik /usr/local/lib/
COPY --chmod=755 traefik-wrapper /usr/local/bin/traefik
COPY --chmod=755 traefik-entrypoint /entrypoint.sh
ENTRYPOINT ["/entrypoint.sh"]
CMD ["traefik"]

FROM docker.io/library/debian:bookworm-slim AS eclipse-temurin
COPY jdk /opt/java/openjdk
ENV JAVA_HOME=/opt/java/openjdk PATH=/usr/local/bin:/opt/java/openjdk/bin:$PATH
# The JDK of a Debian package has the machine's root certificates in place of its own, which jlink takes for damage.
RUN printf '#!/bin/sh\nexec $JAVA_HOME/bin/jlink --ignore-modified-runtime "$@"\n' >/usr/local/bin/jlink && chmod +x /usr/local/bin/jlink

FROM docker.io/library/debian:bookworm-slim AS postgres
# The entry point makes the cluster, in the container's volume.
RUN groupadd -r -g 999 postgres && useradd -r -g postgres -u 999 -d /var/lib/postgresql postgres \
    && mkdir /etc/postgresql-common && echo 'create_main_cluster = false' >/etc/postgresql-common/createcluster.conf \
    && apt-get update \
    && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends postgresql-15 curl \
    && rm -rf /var/lib/apt/lists/*
ENV PATH=/usr/lib/postgresql/15/bin:$PATH PGDATA=/var/lib/postgresql/data
COPY --chmod=755 postgres-entrypoint /usr/local/bin/docker-entrypoint.sh
EXPOSE 5432
STOPSIGNAL SIGINT
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["postgres"]

# A real application on PostgreSQL, and websocketd for a chat beside it.
FROM docker.io/library/debian:bookworm-slim AS mediawiki
RUN apt-get update \
    && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends mediawiki php-cli php-pgsql php-apcu websocketd \
    && rm -rf /var/lib/apt/lists/*
ENV PHP_CLI_SERVER_WORKERS=3
WORKDIR /var/lib/mediawiki
STOPSIGNAL SIGINT
CMD ["php", "-d", "apc.enable_cli=1", "-S", "0.0.0.0:80"]
