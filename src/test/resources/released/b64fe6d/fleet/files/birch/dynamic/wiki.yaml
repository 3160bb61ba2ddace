http:
  routers: {wiki: {rule: 'Host(`wiki.example.org`)', service: wiki, tls: {}}}
  services: {wiki: {loadBalancer: {servers: [{url: 'http://172.18.0.2:9000'}]}}}
