# The copy on node2 has the turn, until its node dies. The two other nodes give the turn to node3.
- started:
    node2/cache:
      ports: ["16379:6379"]
      labels:
        outrider.tcp: 6379
        outrider.copies: one-at-a-time
- started:
    node3/cache:
      ports: ["16379:6379"]
      labels:
        outrider.tcp: 6379
        outrider.copies: one-at-a-time
- dead: node2
