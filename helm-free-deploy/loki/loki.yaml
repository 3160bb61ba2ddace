# One Loki, which keeps its lines on this node's disk for thirty days. Made by bootstrap.sh from helm-free-deploy/loki/loki.yaml.
# Loki has no login. So it listens on the loopback, and the other nodes send their lines through the gate of haproxy.cfg.
auth_enabled: false
server: {http_listen_address: 127.0.0.1, http_listen_port: 3100, grpc_listen_address: 127.0.0.1, grpc_listen_port: 9095, log_level: warn}
common:
  instance_addr: 127.0.0.1
  path_prefix: /loki
  replication_factor: 1
  ring: {kvstore: {store: inmemory}}
  storage: {filesystem: {chunks_directory: /loki/chunks, rules_directory: /loki/rules}}
schema_config:
  configs:
    - {from: "2025-01-01", store: tsdb, object_store: filesystem, schema: v13, index: {prefix: index_, period: 24h}}
# With retention Loki would also delete lines for any client that asks.
limits_config: {retention_period: 30d, reject_old_samples: false, deletion_mode: disabled}
compactor: {working_directory: /loki/compactor, retention_enabled: true, delete_request_store: filesystem}
analytics: {reporting_enabled: false}
