http:
  routers:
    plain: {rule: "Host(`shop.example.org`)", entryPoints: [web], middlewares: [to-https], service: shop}
    shop:
      rule: "Host(`shop.example.org`) || Host(`www.shop.example.org`)"
      entryPoints: [websecure]
      middlewares: [usual]
      tls: {certResolver: le}
      service: shop
    api: {rule: "Host(`shop.example.org`) && (PathPrefix(`/api`) || PathPrefix(`/v1`))", middlewares: [strip, slow, small], service: api}
    previews: {rule: 'HostRegexp(`^pr-[0-9]+\.example\.org$`)', middlewares: [sso@file], service: api}
    tenants: {rule: "HostRegexp(`{name:[a-z]+}.example.net`)", middlewares: [oops], service: api}
    nas: {rule: "Host(`nas.example.org`)", middlewares: [office, login], tls: {options: modern@file}, service: nas}
    wiki: {rule: "Host(`wiki.example.org`)", service: api}
    wiki-edit: {rule: "Host(`wiki.example.org`) && Method(`POST`)", middlewares: [login], service: api}
  middlewares:
    to-https: {redirectScheme: {scheme: https}}
    usual: {chain: {middlewares: [safe, gzip, bare]}}
    safe: {headers: {frameDeny: true, stsSeconds: 600, stsPreload: true, customRequestHeaders: {X-Shop: "1", X-Api-Key: hunter2}}}
    gzip: {compress: {}}
    bare: {redirectRegex: {regex: '^https://www\.shop\.example\.org/(.*)', replacement: "https://shop.example.org/${1}", permanent: true}}
    strip: {stripPrefix: {prefixes: [/api, /v1]}}
    slow: {rateLimit: {average: 10, burst: 50}}
    small: {buffering: {maxRequestBodyBytes: 2000000}}
    sso: {forwardAuth: {address: "http://10.8.0.1:9091/verify", trustForwardHeader: true, authResponseHeaders: [Remote-User]}}
    office: {ipAllowList: {sourceRange: [10.8.0.0/24]}}
    login: {basicAuth: {users: ["ann:hunter2"]}}
    oops: {errors: {status: ["500"], service: api, query: /oops}}
  services:
    shop: {loadBalancer: {sticky: {cookie: {}}, healthCheck: {path: /ok}, servers: [{url: "http://10.8.0.1:8080", weight: 3}, {url: "http://10.8.0.2:8080"}]}}
    api: {loadBalancer: {servers: [{url: "h2c://10.8.0.1:9000"}]}}
    nas: {loadBalancer: {serversTransport: own, servers: [{url: "https://10.8.0.9/"}]}}
  serversTransports:
    own: {insecureSkipVerify: true, forwardingTimeouts: {responseHeaderTimeout: 5m}}
udp:
  routers: {dns: {service: dns}}
