tls:
  certificates: [{certFile: /certificate/site.pem, keyFile: /certificate/site.key}]
http:
  middlewares:
    bans: {plugin: {blocklist: {address: 203.0.113.66}}}
    login: {forwardAuth: {address: "http://login/"}}
