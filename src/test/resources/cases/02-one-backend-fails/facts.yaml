# One backend of each service fails its checks. The other one gets all clients.
- {}
- checks_fail:
    www.example.org/node2:8080: status:503
    mqtt/node3:11883: refused
