http:
  routers:
    unknown:
      rule: Host(`example.org`) || HostRegexp(`.+`)
      priority: 1
      middlewares: [unavailable]
      service: noop@internal
  middlewares:
    unavailable: {plugin: {refuse: {status: 503}}}
    banned: {plugin: {refuse: {status: 403, only: 203.0.113.66}}}
    without-www: {redirectRegex: {regex: '://www[.]', replacement: '://'}}
    key: {forwardAuth: {address: "http://login/", trustForwardHeader: true}}
tls:
  certificates: [{certFile: /certs/cert.pem, keyFile: /certs/key.pem}]
