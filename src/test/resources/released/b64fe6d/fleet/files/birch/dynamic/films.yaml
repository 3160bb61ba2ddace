http:
  routers: {films: {rule: 'Host(`films.example.org`)', service: films, tls: {}}}
  services: {films: {loadBalancer: {servers: [{url: 'http://172.18.0.3:9000'}]}}}
