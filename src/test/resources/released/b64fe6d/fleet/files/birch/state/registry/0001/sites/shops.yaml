http:
  shop.example.net: {check: {type: tcp}, backends: ['alder:9000', 'birch:9000']}
  lost.example.net: {check: {type: tcp}, backends: ['cedar:9000']}
  staff.example.org:
    forward_auth: {url: 'http://127.0.0.1:9091/'}
    check: {type: tcp}
    backends: ['alder:9000']
