# shellcheck shell=bash
# Tells the host's own addresses from floating ones, and private ones from public ones. Says what is open at a public one.
# Sourced by settings.sh.

# RFC 1918, the shared range that Tailscale uses, and for IPv6 the unique local addresses.
PRIVATE_IPV4='^(10|192\.168|172\.(1[6-9]|2[0-9]|3[01])|100\.(6[4-9]|[7-9][0-9]|1[01][0-9]|12[0-7]))\.'
PRIVATE_IPV6='^(f[cd][0-9a-f]{2}|fe[89ab][0-9a-f]):'

# The internet routes neither those, nor loopback, link-local and the range for benchmarks. Any other address counts as public.
is_public_address() { # ADDRESS
    local address=${1,,}
    address=${address#::ffff:}
    ! [[ $address =~ $PRIVATE_IPV4 || $address =~ $PRIVATE_IPV6 || $address =~ ^(127\.|169\.254\.|198\.1[89]\.|[0:]*:0*1$) ]]
}

KEEPALIVED_FILES=/etc/keepalived

# Prints the addresses that keepalived moves between hosts. Its configuration may be spread over included files.
floating_addresses() {
    { find -L "$KEEPALIVED_FILES" -type f ! -name '*.sample' -exec awk 1 {} + 2>/dev/null || true; } | awk '
        { sub("[#!].*", ""); gsub("[{}]", " & ") }
        {
            for (i = 1; i <= NF; i++) {
                if ($i ~ /^virtual_ipaddress/) { inside = 1 }
                else if ($i == "}") { inside = 0 }
                else if (inside && $i != "{") { sub("/.*", "", $i); print tolower($i); while (i < NF && $(i + 1) != "}") i++ }
            }
        }'
}

is_floating() { floating_addresses | grep -xF -- "${1,,}" >/dev/null; } # ADDRESS

# Prints the host's private IPv4 addresses, except Docker's and floating ones. If VPN interfaces have any, prints only those.
# A program in a container may move an address too. So an address is also left out if it was added to an interface beside its own one: as
# the second of its subnet, or as a single address.
private_addresses() {
    { ip -o -4 addr show scope global 2>/dev/null || true; } |
        awk -v private="${PRIVATE_IPV4//\\./[.]}" -v floating=" $(floating_addresses | tr '\n' ' ')" '
        { added = / secondary / || ($4 ~ /\/32$/ && seen[$2]); seen[$2] = 1; sub("/.*", "", $4) }
        added || index(floating, " " $4 " ") || $2 ~ /^(docker|br-|veth|vrrp)/ || $4 !~ private { next }
        $2 ~ /^(wg|tailscale|zt|nebula|wt)/ { vpn = vpn $4 "\n"; next }
        { other = other $4 "\n" }
        END { printf "%s", vpn ? vpn : other }'
}

# Prints NAME=ADDRESS of each node whose address is public.
public_nodes() {
    local node
    for node in ${SETTINGS[NODES]}; do
        if is_public_address "${node#*=}"; then echo "$node"; fi
    done
}

listeners_at_address() {
    if runs_outrider; then echo "9180: Outrider's status page, API and metrics, with a token and without TLS"; fi
    if has_profile edge && outrider_orders; then echo "9191: Outrider's answers to the certificate authority"; fi
    if has_profile redis; then echo "6380, 26379: Redis and its Sentinel, with a password and without TLS"; fi
    if shares_loki; then echo "3100: Loki's gate, which takes log lines with a token and without TLS"; fi
}

advise_on_public_addresses() {
    local node address=${SETTINGS[NODE_ADDRESS]}
    if is_public_address "$address"; then
        warn "$address is a public address. Unless a firewall keeps strangers out, the internet reaches these ports there:"
        listeners_at_address | sed "s/^/    $address, public: /" >&2
        echo "    to fix it: give --address an address of a VPN (docs/hosts.md#a-private-network), or Docker's 172.17.0.1 on a host that stays alone" >&2
    fi
    for node in $(public_nodes); do
        if [ "${node#*=}" != "$address" ]; then
            warn "${node%%=*} has the public address ${node#*=}, so checks, TCP services and Redis reach it over the internet without TLS"
        fi
    done
}
