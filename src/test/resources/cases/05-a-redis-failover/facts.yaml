# The Redis on node2 ends, the Sentinels promote the one on node3, and the first one comes back. Only node3 gets
# clients.
- primary: redis/node2:6380
- checks_fail:
    redis/node2:6380: refused
  primary: redis/node3:6380
- checks_pass: redis/node2:6380
