version: 1
nodes: {node1: {address: 127.0.0.1}, node2: {address: 127.0.0.1}}
tcp:
  through: {port: @shared@, sni: [through.example.org], backends: ["node1:@tls@"]}
  ended: {port: @shared@, sni: ["*.example.org"], certificate: site.pem, send_proxy: v2, check: {type: http}, backends: ["node1:@proxied@"]}
  mail: {port: @shared@, timeout: 1s, check: {expect: "220"}, backends: ["node1:@greeter@"]}
  alone: {port: @alone@, certificate: site.pem, backends: ["node1:@a@"]}
  relayed:
    port: @relayed@
    accept_proxy: [127.0.0.7]
    allow: [192.0.2.0/24]
    send_proxy: v1
    check: {type: http}
    backends: ["node1:@proxied@"]
http:
  www.example.org: {backends: ["node1:@a@"]}
  api: {hosts: [www.example.org, api.example.org], paths: [/api, /v1.0/], backends: ["node1:@b@"]}
  front: {hosts: [api.example.org], paths: [/$, /api$, /api/ping/$], backends: ["node1:@a@"]}
  report: {hosts: [www.example.org], paths: [/report$], basic_auth: users, backends: ["node1:@a@"]}
  narrow.example.org: {max_sessions: 1, timeout: 1s, error_pages: [504.html], backends: ["node1:@a@"]}
  old-api: {hosts: [www.example.org], paths: [/api/old], strip_path: true, backends: ["node1:@c@"]}
  admin: {hosts: [www.example.org], paths: [/admin], basic_auth: users, backends: ["node1:@a@"]}
  "*.example.org": {cache: 10m, backends: ["node1:@c@"]}
  preview.example.org: {aliases: ["pr-*.example.org"], backends: ["node1:@b@"]}
  known: {hosts: ["*"], paths: [/.well-known], backends: ["node1:@b@"]}
  locked.example.org: {basic_auth: missing, backends: ["node1:@a@"]}
  office.example.org: {allow: [127.0.0.5, 192.0.2.0/24, "fd00::/8"], https: {required: false}, backends: ["node1:@a@"]}
  sso.example.org: {forward_auth: {url: "http://node2:@b@/verify", headers: [Remote-User, Remote-Groups]}, backends: ["node1:@a@"]}
  no-sso.example.org: {forward_auth: "http://node2:@nobody@/verify", backends: ["node1:@a@"]}
  busy.example.org: {rate_limit: 3/1h, backends: ["node1:@a@"]}
  shop.example.org:
    request_headers: {X-Shop: "50%[src] 'a' \"b\" \\ {{c}} #d $e", X-Debug: ""}
    response_headers: {X-Frame-Options: DENY, X-Powered-By: ""}
    redirects: {old.example.net: "https://shop.example.org", /start: /start/here, /blog/*: "https://blog.example.org/all%20posts", /en/*: /}
    backends: ["node1:@a@"]
  localhost: {compress: true, max_body: 100kB, timeout: 2h, https: {required: false}, backends: ["node1:@a@"]}
  hasty.example.org: {timeout: 1s, backends: ["node1:@a@"]}
  mine.example.org: {middlewares: [mine@file], compress: true, backends: ["node1:@a@"]}
  clients.example.org: {https: {options: clients@file}, backends: ["node1:@a@"]}
  grpc.example.org: {check: {type: grpc}, backends: ["node1:@grpc@"]}
  h2c.example.org: {protocol: h2c, backends: ["node1:@a@"]}
  edges.example.org: {protocol: h2c, timeout: 5m, backends: ["http://127.0.0.1:@a@", "http://127.0.0.1:@b@"]}
  h2.example.org: {protocol: h2, tls: {ca: @ca@}, backends: ["node1:@tls@"]}
  checked.example.org: {check: {tls: {ca: @ca@, server_name: inner.example.org}}, backends: ["node1:@tls@"]}
  trusting.example.net: {protocol: https, tls: {verify: false}, backends: ["node1:@tls@"]}
  wary.example.net: {protocol: https, tls: {ca: @ca@}, check: {type: tcp}, backends: ["node1:@tls@"]}
  proxied.example.org: {send_proxy: v2, backends: ["node1:@proxied@"]}
  chat.example.org:
    sticky: true
    backends:
      - node2:@chat1@
      - node2:@chat2@
