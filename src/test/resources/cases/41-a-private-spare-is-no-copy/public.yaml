{node1: true, node2: false, node3: false}
