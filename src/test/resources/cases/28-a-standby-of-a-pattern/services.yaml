version: 1
nodes:
  node1: {address: 10.8.0.1}
  node2: {address: 10.8.0.2}
  node3: {address: 10.8.0.3}
http:
  "*.apps.example.org": {}
