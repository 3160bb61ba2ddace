"""The soak test: puts a sidecar through months of disturbances in hours, and checks that it stays correct and does not leak."""
