version: 1
http:
  plain: &three
    check: &health {type: http, path: /_healthz}
    backends: &apps ["{app1}", "{app2}", "{app3}"]
  http-check: {check: *health, backends: *apps, balance: roundrobin}
  backup: *three
  sorry-page: &two
    check: *health
    backends: ["{app1}", "{app2}"]
  cookies: *three
  weights: {check: *health, backends: *apps, balance: leastconn}
  weights-in-the-registry:
    check: *health
    backends: [{host: 127.0.0.11, port: {port}, weight: 100}, {host: 127.0.0.12, port: {port}, weight: 50}]
  extra-server: *two
  resolvers: *three
  server-template: *three
  source-hash: *three
  tracking: *three
  disabled-server: *three
  no-check: *three
  named-by-address: *two
  weight-zero:
    check: *health
    backends: ["{app1}", {host: 127.0.0.12, port: {port}, weight: 0}, {host: 127.0.0.13, port: {port}, weight: 0}]
tcp:
  redis-role:
    port: ITS_BIND_PORT
    sentinel: &sentinel {master: redis-main, sentinels: [{sentinels}]}
    backends: &redis ["{redis1}", "{redis2}"]
  redis-role-alone: {port: 6380, backends: *redis}
  redis-backup: {port: 6381, sentinel: *sentinel, backends: *redis}
  redis-no-check: {port: 6382, sentinel: *sentinel, backends: *redis}
  redis-rise-one: {port: 6383, sentinel: *sentinel, backends: *redis}
  redis-fast-check: {port: 6384, sentinel: *sentinel, backends: *redis}
  redis-tracking: {port: 6385, sentinel: *sentinel, backends: *redis}
  redis-named-by-address: {port: 6386, sentinel: *sentinel, backends: *redis}
