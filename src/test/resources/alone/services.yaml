version: 1
http:
  plain: &three
    check: &health {type: http, path: /_healthz}
    backends: ["{app1}", "{app2}", "{app3}"]
  http-check: *three
  backup: *three
  sorry-page: &two
    check: *health
    backends: ["{app1}", "{app2}"]
  cookies: *three
  weights: *three
  weights-in-the-registry:
    check: *health
    backends: [{host: 127.0.0.11, port: {port}, weight: 100}, {host: 127.0.0.12, port: {port}, weight: 50}]
  extra-server: *two
  resolvers: *three
  server-template: *three
  source-hash: *three
  tracking: *three
  disabled-server: *three
tcp:
  redis-role:
    port: 6379
    sentinel: &sentinel {master: redis-main, sentinels: [{sentinels}]}
    backends: &redis ["{redis1}", "{redis2}"]
  redis-role-alone: {port: 6380, backends: *redis}
  redis-backup: {port: 6381, sentinel: *sentinel, backends: *redis}
