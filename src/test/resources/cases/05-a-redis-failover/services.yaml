version: 1
nodes:
  node1: {address: 10.8.0.1}
  node2: {address: 10.8.0.2}
  node3: {address: 10.8.0.3}
tcp:
  redis:
    port: 6379
    sentinel:
      master: redis
      sentinels: ["node1:26379", "node2:26379", "node3:26379"]
    backends: ["node1:6380", "node2:6380", "node3:6380"]
