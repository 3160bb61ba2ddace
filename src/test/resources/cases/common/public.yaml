{node1: false, node2: false, node3: false}
