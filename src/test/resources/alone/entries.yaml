# For the followed HAProxy. Its other backends have no entry.
http:
  sorry-page: &checked {check: {path: /_healthz}}
  server-template: *checked
  tracking: *checked
  extra-server: {ignore: true}
tcp:
  redis-role: &sentinel
    sentinel: {master: redis-main, sentinels: [{sentinels}]}
  redis-backup: *sentinel
  redis-no-check: *sentinel
  redis-rise-one: *sentinel
  redis-fast-check: *sentinel
  redis-tracking: *sentinel
  redis-named-by-address: *sentinel
