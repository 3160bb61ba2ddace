version: 1
http:
  a.example.org: {tls: {ca: "a b.pem", server_name: "no host", insecure: true}, backends: [{url: "https://node1"}]}
  b.example.org: {tls: none, backends: [{url: "https://node1"}]}
tcp:
  c: {port: 1, tls: {server_name: [x]}, backends: [{host: node1, port: 80}]}
