# A Prometheus that watches a fleet of Outriders; the parts go into an existing prometheus.yml as they are.
# This file lists the nodes itself; scrape-file-sd.yml reads them from a separate file.
#
# Each sidecar has to listen where Prometheus reaches it: api.listen in watcher.yaml, a private address and never a public one.
global:
  # A backend is out after 1.5 s and a failover over after two: at 15 s a dashboard would miss most of what happens.
  scrape_interval: 5s
  scrape_timeout: 4s
  evaluation_interval: 15s

rule_files: [outrider.rules.yml]

scrape_configs:
  # The rules and the dashboards expect this job name. Set `instance` to the node's name, so that it matches the label `node` of
  # the events in Loki.
  - job_name: outrider
    # For the installer's nodes: a copy of /etc/bolabaden/secrets/status_token beside this file.
    #authorization: {credentials_file: status_token}
    static_configs:
      - {targets: ["10.8.0.1:9180"], labels: {instance: node1.bolabaden.org}}
      - {targets: ["10.8.0.2:9180"], labels: {instance: node2.bolabaden.org}}
      - {targets: ["10.8.0.3:9180"], labels: {instance: node3.bolabaden.org}}
