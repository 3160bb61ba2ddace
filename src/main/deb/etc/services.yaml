# What runs where; the same file on every node. All keys: docs/reference/configuration.md of the source, and
# "outrider schema services" for an editor. Begin with one service, and look at it by "outrider lint".
version: 1
#http:
#  www.example.org:
#    check: {path: /_healthz, expect: {status: 200}}
#    backends:
#      - {host: node1.example.org, port: 8080}
#      - {host: node2.example.org, port: 8080}
#tcp:
#  redis-main:
#    port: 6379
#    backends:
#      - {host: node1.example.org, port: 6379}
