# A container on node2 asks for a port. node1's HAProxy listens at that port, and leads to node2.
- started:
    node2/postgres:
      ports: ["15432:5432"]
      labels:
        outrider.tcp: 5432
