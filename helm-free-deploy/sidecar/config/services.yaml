# Each service has the name and the servers of a backend in haproxy.cfg.
version: 1
http:
  web:
    check: {path: /}
    backends: ["127.0.0.1:8091", "127.0.0.1:8092"]
tcp:
  redis-main:
    port: 6390
    sentinel: {master: redis-main, sentinels: ["127.0.0.1:26391", "127.0.0.1:26392", "127.0.0.1:26393"]}
    backends: ["127.0.0.1:6391", "127.0.0.1:6392", "127.0.0.1:6393"]
