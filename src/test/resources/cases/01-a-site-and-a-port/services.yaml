version: 1
nodes:
  node1: {address: 10.8.0.1}
  node2: {address: 10.8.0.2}
  node3: {address: 10.8.0.3}
http:
  www.example.org:
    check: {path: /healthz}
    backends: ["node2:8080", "node3:8080"]
tcp:
  mqtt:
    port: 1883
    balance: roundrobin
    backends: ["node2:11883", "node3:11883"]
