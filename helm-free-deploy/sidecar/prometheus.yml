# The job for your Prometheus. The alerts in ../prometheus and the dashboards in ../grafana expect its name.
scrape_configs:
  - job_name: outrider
    scrape_interval: 5s
    static_configs:
      # The target is api.listen of config/watcher.yaml, and the instance is its node.
      - {targets: ["127.0.0.1:9180"], labels: {instance: sidecar}}
