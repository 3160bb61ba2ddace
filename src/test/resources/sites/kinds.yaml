# An example for each kind of need: the keys of a service a.example.org under http or tcp, and a text that the rendered file of
# each proxy must have because of them. HAProxy serves the tcp services beside either edge.
host: {http: {hosts: [b.example.org]}, traefik: "Host(`b.example.org`)", haproxy: "-m str b.example.org"}
aliases: {http: {aliases: [b.example.org]}, traefik: "Host(`b.example.org`)", haproxy: "-m str b.example.org"}
any-host: {http: {hosts: ["*"]}, traefik: "^.+[.]?$", haproxy: "^.+$"}
host-pattern: {http: {hosts: ["news.*.*"]}, traefik: "^news[.][^.]+[.][^.]+[.]?$", haproxy: "^news[.][^.]+[.][^.]+$"}
path: {http: {paths: [/shop]}, traefik: "PathPrefix(`/shop/`)", haproxy: "-m beg /shop/"}
exact-path: {http: {paths: [/shop$]}, traefik: "Path(`/shop/`)", haproxy: "^/shop/+$"}
error-pages: {http: {error_pages: [503.http]}, haproxy: http-error status 503 errorfile}
server-maxconn: {http: {max_sessions: 7}, haproxy: maxconn 7}
strip-path: {http: {paths: [/shop], strip_path: true}, traefik: stripPrefix, haproxy: replace-path}
https: {http: {}, traefik: "tls: {}", haproxy: "ssl crt"}
https-redirect: {http: {}, traefik: '"a.example.org:http"', haproxy: "location https://"}
plain-http: {http: {https: {required: false}}, traefik: {not: '["http-to-https-redirect-simple"]'}, haproxy: {not: "location https://"}}
resolver: {http: {https: {resolver: acme}}, traefik: 'certResolver: "acme"'}
own-middleware: {http: {middlewares: [cors@file]}, traefik: '"cors@file"'}
allow: {http: {allow: [10.8.0.0/24]}, traefik: 10.8.0.0/24, haproxy: src 10.8.0.0/24}
basic-auth: {http: {basic_auth: users}, traefik: basicAuth, haproxy: http-request auth}
forward-auth: {http: {forward_auth: "http://10.8.0.9:9091/verify"}, traefik: forwardAuth, haproxy: http-request lua.}
rate-limit: {http: {rate_limit: 50/1s}, traefik: rateLimit, haproxy: track-sc}
request-headers: {http: {request_headers: {X-Shop: one}}, traefik: X-Shop, haproxy: http-request set-header X-Shop}
response-headers: {http: {response_headers: {X-Shop: one}}, traefik: customResponseHeaders, haproxy: response set-header X-Shop}
compress: {http: {compress: true}, traefik: compress, haproxy: compression algo}
pool: {http: {backends: ["10.8.0.1:8080", "10.8.0.2:8080"]}, traefik: "http://10.8.0.2:8080", haproxy: "server 10.8.0.2:8080"}
leastconn: {http: {balance: leastconn}, haproxy: balance leastconn}
sticky: {http: {sticky: true}, traefik: "sticky: {cookie:", haproxy: " insert"}
timeout: {http: {timeout: 7s}, traefik: responseHeaderTimeout, haproxy: timeout server 7000ms}
h2c: {http: {protocol: h2c}, traefik: "h2c://10.8.0.1", haproxy: proto h2}
https-backend: {http: {protocol: https, tls: {verify: false}}, traefik: "https://10.8.0.1", haproxy: ssl verify none}
http-check: {http: {check: {path: /ready}}, traefik: 'path: "/ready"', haproxy: /ready}
# Outrider makes this check itself: it is in the registry, and in no file of an edge.
check-port: {tcp: {port: 5000, check: {type: http, port: 8008}}, registry: "8008"}
tcp: {tcp: {port: 5000}, haproxy: ":5000"}
sni: {tcp: {port: 5000, sni: [b.example.org]}, haproxy: b.example.org}
