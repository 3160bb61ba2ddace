# Each service has the name and the servers of a backend in haproxy.cfg.
# To find mistakes: docker compose run --rm --no-deps outrider lint
version: 1
http:
  web:
    check: {path: /}
    backends: ["127.0.0.1:8091", "127.0.0.1:8092"]
tcp:
  redis-main:
    # The port of the `bind` line in haproxy.cfg.
    port: 6390
    # `master` is the name in the Sentinels' line `sentinel monitor`. docs/reference/services.md#redis has the keys for passwords.
    sentinel: {master: redis-main, sentinels: ["127.0.0.1:26391", "127.0.0.1:26392", "127.0.0.1:26393"]}
    backends: ["127.0.0.1:6391", "127.0.0.1:6392", "127.0.0.1:6393"]
