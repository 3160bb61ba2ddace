# shellcheck shell=bash
# Discovery, the registry between peers and the public DNS record. A new node gets them, and an existing node only when its node.env
# asks for them. Sourced by settings.sh.

FILTERED_DOCKER=unix:///run/docker-filter/docker.sock

is_new_node() { [ ! -e "$(etc_so_far)/watcher.yaml" ]; }

default_discovery() { if is_new_node || watcher_has "$FILTERED_DOCKER"; then echo yes; else echo no; fi; }

# Prints the default of REGISTRY. A new host gets `own` if it already has a services.yaml, or another method in distribution.yaml.
default_registry() {
    local etc
    etc=$(etc_so_far)
    if watcher_has '^source: registry/'; then
        echo peers
    elif ! is_new_node || { [ -f "$etc/services.yaml" ] && [ ! -L "$etc/services.yaml" ]; } || has_other_distribution; then
        echo own
    elif makes_shared_secrets || [ -n "${PEERS_TOKEN:-}" ] || [ -e "$etc/secrets/peers_token" ]; then
        echo peers
    else
        echo own
    fi
}

has_other_distribution() {
    local file
    file=$(etc_so_far)/distribution.yaml
    [ -e "$file" ] && ! yaml_has "$file" -E 'method"?: *"?peers'
}

default_dns() {
    if watcher_has 'token_file: /etc/bolabaden/secrets/cf_api_token' || { is_new_node && outrider_orders && has_dns_token; }; then
        echo cloudflare
    else
        echo none
    fi
}

has_dns_token() {
    local token
    token=$(etc_so_far)/secrets/cf_api_token
    [ -n "${CF_DNS_API_TOKEN:-}" ] || { [ -e "$token" ] && [ "$(stat -c %s "$token")" -gt 1 ]; }
}

discovers() { [ "${SETTINGS[DISCOVERY]}" = yes ]; }
registry_travels() { [ "${SETTINGS[REGISTRY]}" = peers ]; }
keeps_record() { [ "${SETTINGS[DNS]}" = cloudflare ]; }

check_features() {
    local etc
    etc=$(etc_so_far)
    if registry_travels && has_other_distribution; then
        die "REGISTRY is peers, but $etc/distribution.yaml has another method. Delete that file, or write REGISTRY=own into node.env"
    fi
    if registry_travels && watcher_has '^source:' && ! watcher_has '^source: registry/'; then
        die "REGISTRY is peers, but $etc/watcher.yaml has a source of its own. Move that file to $etc/services.yaml, and delete that line"
    fi
    if registry_travels && ! is_new_node && ! watcher_has '^peers:'; then
        die "REGISTRY is peers, which needs the peers' token. First add this to $etc/watcher.yaml on every node: $PEERS_LINE"
    fi
    if ! registry_travels && watcher_has '^source: registry/'; then
        die "REGISTRY is own, but services.yaml is in $etc/registry. Move the files there to $etc, and delete the line source: from watcher.yaml"
    fi
    if keeps_record && ! has_dns_token; then
        die "DNS is cloudflare, but there is no token: sudo CF_DNS_API_TOKEN=your-token $HERE/bootstrap.sh"
    fi
}

PEERS_LINE='peers: {token_file: /etc/bolabaden/secrets/peers_token}'

# Prints ", ca_file: ca.pem" if the node uses a private certificate authority.
with_ca_file() { if [ -n "${CA_FILE:-}" ] || [ -e "$(etc_so_far)/ca.pem" ]; then echo ", ca_file: ca.pem"; fi; }

# Prints the address for the DNS record. The default is to ask echo services, because a host behind NAT cannot see its public address.
record_address() {
    if [ -n "${SETTINGS[PUBLIC_ADDRESS]}" ]; then
        echo "\"${SETTINGS[PUBLIC_ADDRESS]}\""
    else
        echo '{echo: ["https://api.ipify.org", "https://ipv4.icanhazip.com"]}'
    fi
}

# The lines that node.env asks for and watcher.yaml lacks.
missing_watcher_lines() {
    if discovers && ! watcher_has '^discovery:'; then
        echo "# Every node serves what the labels of this node's containers say: docs/reference/labels.md."
        echo "discovery: {docker: \"$FILTERED_DOCKER\"$(with_ca_file)$(discovery_keys_beside)}"
    fi
    if registry_travels && ! watcher_has '^source:'; then
        echo "# Outrider writes the other nodes' edits into this directory. services.yaml beside this file is a link to it."
        echo "source: registry/services.yaml"
    fi
    if [ -n "$(public_line)" ] && ! watcher_has '^public:'; then
        echo "# Whether the internet reaches this node: docs/security.md#public-and-private-nodes."
        public_line
    fi
    if keeps_record && ! watcher_has '^dns:'; then
        cat <<END
# This node's public records: docs/certificates.md.
dns:
  provider: cloudflare
  token_file: /etc/bolabaden/secrets/cf_api_token
  names: ["${SETTINGS[DOMAIN]}", "*.${SETTINGS[DOMAIN]}"]
  address: $(record_address)
  adopt: true
  # The records go while this node's Traefik is dead, and those of a node that a majority has seen dead. The last one stays.
  withdraw_on: {unhealthy_edge: {after: 30s}}
  withdraw_dead_peers: {after: 1m}
END
    fi
}

# Filters a template. With discovery, uncomments the #discovery lines and drops the #no-discovery lines; without it, the reverse.
for_discovery() {
    if discovers; then sed '/^#no-discovery /d; s/^#discovery //'; else sed '/^#discovery /d; s/^#no-discovery //'; fi
}
