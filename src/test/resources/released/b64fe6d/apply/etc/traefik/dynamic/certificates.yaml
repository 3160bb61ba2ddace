# Made by bootstrap.sh from helm-free-deploy/traefik/dynamic/certificates.yaml.in. Traefik's API and its settings for TLS.
http:
  routers:
    # Takes no visitors. It has Traefik order one certificate for the domain, all names in it, and the names by which peers ask this node.
    certificates:
      rule: "Host(`certificates.node1.example.org`)"
      service: noop@internal
      entryPoints: [websecure]
      tls:
        certResolver: cloudflare
        domains:
          - main: "example.org"
            sans: ["*.example.org", "*.node1.example.org"]
    api:
      # Every user of this machine can reach this router. The rest of the API needs the key of bolabaden-api.yaml.
      rule: "Path(`/api/version`)"
      service: api@internal
      entryPoints: [metrics]
tls:
  stores:
    default:
      # For those who ask for another name. Without one, Traefik makes an RSA key at its start and at each change of a file, before
      # what it has read is in force; a defaultGeneratedCert does not keep it from that.
      defaultCertificate: {certFile: /etc/traefik/default.pem, keyFile: /etc/traefik/default.pem}
  options:
    default:
      minVersion: VersionTLS12
      sniStrict: false
