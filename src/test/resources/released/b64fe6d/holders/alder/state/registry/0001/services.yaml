# What runs where; the same file on every node. bootstrap.sh wrote this beginning once, the rest is yours: docs/reference/services.md.
version: 1
nodes:
  alder: {address: 10.99.0.11}
  birch: {address: 10.99.0.12}
  cedar: {address: 10.99.0.13}
  douglas: {address: 10.99.0.14}
