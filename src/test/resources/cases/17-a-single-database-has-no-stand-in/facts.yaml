# The database on node3 has the data, and stops. The later copy on node2 gets no client.
- started:
    node3/postgres:
      ports: ["15432:5432"]
      labels:
        outrider.tcp: 5432
        outrider.copies: single
- started:
    node2/postgres:
      ports: ["15432:5432"]
      labels:
        outrider.tcp: 5432
        outrider.copies: single
- stopped: node3/postgres
