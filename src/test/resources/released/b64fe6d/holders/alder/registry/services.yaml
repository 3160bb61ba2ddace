version: 1
nodes:
  alder:
    address: 10.99.0.11
  birch:
    address: 10.99.0.12
  cedar:
    address: 10.99.0.13
http:
  www.example.net:
    check:
      type: tcp
    backends:
    - alder:9000
tcp:
  mail:
    port: 2525
    backends:
    - alder:9000
