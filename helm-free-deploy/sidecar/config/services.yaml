# The servers are in haproxy.cfg. An entry is optional, and adds a check or the Sentinels to the backend of its name.
# To find mistakes: docker compose run --rm --no-deps outrider lint
version: 1
http:
  web:
    check: {path: /}
tcp:
  redis-main:
    # `master` is the name in the Sentinels' line `sentinel monitor`. docs/reference/services.md#redis has the keys for passwords.
    sentinel: {master: redis-main, sentinels: ["127.0.0.1:26391", "127.0.0.1:26392", "127.0.0.1:26393"]}
