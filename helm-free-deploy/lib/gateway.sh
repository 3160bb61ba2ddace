# shellcheck shell=bash
# Docker's own address, which containers know as host-gateway. HAProxy offers the tcp services there too. Sourced by settings.sh.

# Prints that address, or none. With --root the files are for another host, whose address is not known.
default_docker_address() {
    local address=''
    if [ -z "${ROOT:-}" ]; then
        address=$({ tr -d ' \t\n' </etc/docker/daemon.json || true; } 2>/dev/null |
            sed -En 's/.*"host-gateway-ips?":\[?("[^"]*:[^"]*",)?"([0-9.]+)".*/\2/p')
        address=${address:-$({ ip -o -4 addr show dev docker0 2>/dev/null || true; } | awk 'NR == 1 { sub("/.*", "", $4); print $4 }')}
    fi
    # No tcp service is opened at a public address unless the owner names it.
    if [ -z "$address" ] || is_public_address "$address"; then echo none; else echo "$address"; fi
}

has_docker_address() { [[ ${SETTINGS[DOCKER_ADDRESS]} != none && ${SETTINGS[DOCKER_ADDRESS]} != "${SETTINGS[NODE_ADDRESS]}" ]]; }

# Prints the value of haproxy.tcp_bind.
tcp_bind() {
    local own
    own=\"$(before_port "${SETTINGS[NODE_ADDRESS]}")\"
    if has_docker_address; then echo "[$own, \"${SETTINGS[DOCKER_ADDRESS]}\"]"; else echo "$own"; fi
}
