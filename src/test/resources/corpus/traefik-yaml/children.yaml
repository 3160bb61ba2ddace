http:
  routers:
    parent: &parent {rule: "Host(`a.example.org`)", middlewares: [all], tls: {options: mtls}}
    child: {rule: "PathPrefix(`/admin`)", parentRefs: [parent], service: both}
    other: {<<: *parent, service: one}
  middlewares:
    all: {chain: {middlewares: [zip, login@docker]}}
    zip: {compress: {}}
  services:
    both: {weighted: {services: [{name: one}]}, middlewares: [zip]}
    one: {loadBalancer: {servers: [{url: "http://192.0.2.1:80"}]}}
