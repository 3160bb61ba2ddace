# An operator drains node2. Its backends get no new clients, and that is no fault.
- {}
- drained: node2
