version: 1
http:
  'A':
    aliases: []
    balance: roundrobin
    tls: {server_name: secret.example.org}
    check: {type: http, path: '/*Z19Z:X~*?,', method: OPTIONS, host: '2001:db8::7', expect: {status: "200-399", body: '$$\>'}}
    backends:
      - {host: 'my_app', port: 32907}
    timeout: 1s
    max_sessions: 1000000
    basic_auth: users
    forward_auth: {url: 'https://[::1]', headers: [Remote-User, '0']}
    request_headers: {if: unless, '0': 'true'}
    response_headers: {X-A: '%[src] {{x}} $HOME \ " '' # if', Server: ''}
  'last-http':
    aliases: ['a--b.c_', 'outrider-http']
    balance: roundrobin
    check: {type: tcp, interval: 50ms}
    backends:
      - {host: 'localhost', port: 8080, weight: 0}
      - {url: "HTTPS://node3.example.org/", weight: 100}
    timeout: 24d
    allow: [10.8.0.7/24]
    tls: {verify: false}
    forward_auth: {url: 'https://[::1]', headers: [Remote-User, '0']}
    rate_limit: 9999999/24h
    request_headers: {if: unless, '0': 'true'}
    response_headers: {X-A: '%[src] {{x}} $HOME \ " '' # if', Server: ''}
    redirects: {old2.test: 'http://a'}
    https: {required: false}
tcp: {}
