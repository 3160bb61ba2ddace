module example.org/blocklist
