# Like scrape.yml, but the nodes are in a separate file that Prometheus rereads when it changes. Distribute that file in the same
# way as services.yaml.
global:
  scrape_interval: 5s
  scrape_timeout: 4s
  evaluation_interval: 15s

rule_files: [outrider.rules.yml]

scrape_configs:
  - job_name: outrider
    # For the installer's nodes: a copy of /etc/bolabaden/secrets/status_token beside this file.
    #authorization: {credentials_file: status_token}
    file_sd_configs:
      - files: [outrider-targets.yml]
