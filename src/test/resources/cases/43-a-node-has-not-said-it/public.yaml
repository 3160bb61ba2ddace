{node1: true, node3: true}
