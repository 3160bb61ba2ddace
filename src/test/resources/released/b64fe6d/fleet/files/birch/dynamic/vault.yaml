tcp:
  routers: {vault: {rule: 'HostSNI(`vault.example.org`)', service: vault, entryPoints: [websecure], tls: {passthrough: true}}}
  middlewares: {vault-lan: {ipAllowList: {sourceRange: [10.99.0.0/24]}}}
  services: {vault: {loadBalancer: {servers: [{address: '172.18.0.4:9043'}]}}}
