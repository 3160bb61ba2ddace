# A container asks for a port, but publishes none. No node can reach it, and the verdict names the line to add.
- started:
    node2/postgres:
      labels:
        outrider.tcp: 5432
