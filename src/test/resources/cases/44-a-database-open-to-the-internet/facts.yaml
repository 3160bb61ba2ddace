# The public node1 publishes the port of a private service at all its addresses. On the private node2 the same line is right.
- started:
    node1/postgres:
      ports: ["15432:5432"]
      labels:
        outrider.tcp: 5432
    node2/cache:
      ports: ["16379:6379"]
      labels:
        outrider.tcp: 6379
