# Promtail: Outrider's events and the access logs of HAProxy and Traefik, to Loki. One on each node, with
#   promtail -config.file=promtail.yaml -config.expand-env=true
#
# Of the dollars and backslashes in this file -config.expand-env takes its part: the expressions do without.
#
# Promtail is at its end of life (March 2026): this is for who has it. New nodes take alloy/outrider.alloy, which says the
# same, and where each line is explained.
#
#   LOKI_URL  where Loki takes lines      (default http://127.0.0.1:3100/loki/api/v1/push)
#   NODE      this node's name, as watcher.yaml's node
server: {http_listen_address: 127.0.0.1, http_listen_port: 9080, grpc_listen_port: 0}
positions: {filename: /var/lib/promtail/positions.yaml}
clients:
  - url: ${LOKI_URL:-http://127.0.0.1:3100/loki/api/v1/push}

scrape_configs:
  - job_name: containers
    docker_sd_configs:
      - {host: "unix:///var/run/docker.sock", refresh_interval: 10s}
    relabel_configs:
      - source_labels: [__meta_docker_container_name]
        regex: '/(?:.*[-_])?(outrider|haproxy|traefik)(?:[-_][0-9]+)?'
        target_label: job
      - source_labels: [job]
        regex: 'outrider|haproxy|traefik'
        action: keep
    pipeline_stages: &pipeline
      - static_labels:
          node: ${NODE:-unnamed}
      - match:
          selector: '{job="outrider"}'
          stages:
            - json:
                expressions: {ts: ts, level: level, event: event, node: node}
            - template: {source: level, template: '{{ ToLower .Value }}'}
            - timestamp: {source: ts, format: RFC3339Nano, action_on_failure: skip}
            - labels: {event: event, level: level, node: node}
      - match:
          selector: '{job="haproxy"}'
          stages:
            - regex:
                expression: '^(?:[^]["]*haproxy[[][0-9]+[]]: )?[^ ]+ [[][^]]+[]] [^ ]+ [^/ ]+/[^ ]+ (?:-?[0-9]+/){4}[+]?-?[0-9]+ (?P<class>[1-5])[0-9]{2} '
            - template: {source: code, template: '{{ if .class }}{{ .class }}xx{{ end }}'}
            - labels: {code: code}
      - match:
          selector: '{job="traefik"}'
          stages:
            - json:
                expressions: {time: time, status: DownstreamStatus, level: level}
            - regex:
                expression: '^[^ ]+ [^ ]+ [^ ]+ [[][^]]+[]] "[^"]*" (?P<status>[1-5][0-9]{2}) '
            - regex:
                source: status
                expression: '^(?P<class>[1-5])[0-9]{2}'
            - template: {source: code, template: '{{ if .class }}{{ .class }}xx{{ end }}'}
            - timestamp: {source: time, format: RFC3339Nano, action_on_failure: skip}
            - labels: {code: code, level: level}
      - replace: {expression: '"RequestPath":"[^?"]*[?](.*?)","[A-Z]', replace: hidden}
      - replace: {expression: ' "[A-Z]+ [^ ?]*[?]([^ ]*)', replace: hidden}
      - labelallow: [job, node, event, level, code]

  - job_name: files
    static_configs:
      - {targets: [localhost], labels: {job: outrider, __path__: /var/log/outrider/*.log}}
      - {targets: [localhost], labels: {job: haproxy, __path__: /var/log/haproxy.log}}
      - {targets: [localhost], labels: {job: traefik, __path__: /var/log/traefik/access.log}}
    pipeline_stages: *pipeline
