version: 1
nodes:
  node1: {address: 203.0.113.1}
  node2: {address: 10.8.0.2}
  node3: {address: 10.8.0.3}
