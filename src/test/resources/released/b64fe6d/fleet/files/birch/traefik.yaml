global: {checkNewVersion: false, sendAnonymousUsage: false}
log: {level: WARN, noColor: true}
providers: {providersThrottleDuration: 200ms, file: {directory: /var/opt/birch/dynamic, watch: true}}
entryPoints:
  web: {address: ':80', allowACMEByPass: true, proxyProtocol: {trustedIPs: [10.99.0.11, 10.99.0.12, 10.99.0.13, 10.99.0.14]}, forwardedHeaders: {trustedIPs: [10.99.0.11, 10.99.0.12, 10.99.0.13, 10.99.0.14]}}
  websecure: {address: ':443', proxyProtocol: {trustedIPs: [10.99.0.11, 10.99.0.12, 10.99.0.13, 10.99.0.14]}, forwardedHeaders: {trustedIPs: [10.99.0.11, 10.99.0.12, 10.99.0.13, 10.99.0.14]}}
api: {}
