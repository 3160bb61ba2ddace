http:
  middlewares: {login: {basicAuth: {users: ['ann:{SHA}qUqP5cyxm6YcTAhz05Hph5gvu9M=']}}}
  routers:
    admin: {rule: 'Host(`shop.example.net`) && PathPrefix(`/admin`)', tls: {}, middlewares: [login], service: films}
    mine: {rule: 'Host(`logs.birch.example.org`)', tls: {}, service: films}
