# shellcheck shell=bash
# The Compose file and watcher.yaml of a node beside the owner's Traefik. Both follow from what is known of that Traefik.
# Sourced by beside.sh.

haproxy_image() { sed -n 's/^ *image: \(.*\/haproxy:.*\)/\1/p' "$HERE/compose.yaml" | sed -n 1p; }

yaml_text() { sed 's/[\\"]/\\&/g; s/.*/"&"/' <<<"$1"; } # TEXT

bind_mount() { # SOURCE TARGET READ_ONLY
    echo "      - {type: bind, source: $(yaml_text "$1"), target: $(yaml_text "$2"), read_only: $3, bind: {create_host_path: false}}" |
        sed 's/\$/$$/g'
}

# Prints the mounts of Traefik's dynamic directory. Outrider reads the owner's TLS options there, so it also gets the single files that
# Traefik has mounted into that directory.
route_mounts() {
    local mount
    bind_mount "$(fact DIRECTORY)" /etc/traefik/dynamic false
    while IFS= read -r mount; do bind_mount "${mount%:*}" "/etc/traefik/dynamic/${mount##*:}" true; done < <(fact MOUNT)
}

beside_compose_file() {
    local text groups=(65532 99)
    if ! is_outriders_directory; then groups+=("$(stat -L -c %g "$(fact DIRECTORY)")"); fi
    text=$(fill beside/compose.yaml.in)
    text=${text//@OUTRIDER@/"$(edge_image)"}
    text=${text//@HAPROXY@/"$(haproxy_image)"}
    text=${text//@TRAEFIK_GROUP@/"$(fact GROUP)"}
    text=${text//@GROUPS@/"$(printf '"%s"\n' "${groups[@]}" | sort -u | paste -sd ,)"}
    printf '%s\n' "${text//@ROUTES@/"$(route_mounts)"}"
}

# Called by make_files. Traefik cannot be inspected until Outrider's image exists, so start_beside calls this again.
make_beside_files() {
    if [ -n "$ROOT" ]; then FACTS=$(stored_facts); fi
    if [ -z "$FACTS" ]; then return; fi
    directory 0755 0:0 "$(beside_home)"
    make_traefiks_directory
    beside_compose_file | put 0644 0:0 "$(beside_home)/compose.yaml"
    # Stored facts are not replaced yet: start_beside needs them to clean up Traefik's former directory.
    if [ -z "$(stored_facts)" ]; then store_facts; fi
    make_watcher
}

store_facts() { echo "$FACTS" | put 0644 0:0 "$(beside_home)/traefik.env"; }

# `, key: "value"` for each of these facts that is known.
keys_of_facts() { # KEY...
    local key
    for key in "$@"; do
        if [ -n "$(fact "$key")" ]; then printf ', %s: %s' "${key,,}" "$(yaml_text "$(fact "$key")")"; fi
    done
}

# With the profile beside, this filter replaces the Traefik settings in watcher.yaml with those of the owner's Traefik.
for_own_traefik() {
    if ! is_beside; then
        cat
        return
    fi
    sed '/^traefik:/,/^templates:/{/^templates:/!d}; s|/bolabaden\.yaml}|/outrider.yaml}|'
    keys_of_facts HTTPS_ENTRYPOINT HTTP_ENTRYPOINT CERT_RESOLVER | sed 's/^, \(.*\)/traefik: {\1}\n/'
}

# Prints the extra `discovery:` keys of the profile beside. A Traefik in a bridge network cannot reach the host's loopback, so the hop binds
# the address of docker0, which every Docker network reaches.
discovery_keys_beside() {
    local address
    if ! is_beside; then return; fi
    keys_of_facts EDGE
    if [ "$(fact NETWORK)" = bridge ]; then
        address=$({ ip -o -4 addr show dev docker0 2>/dev/null || true; } | awk 'NR == 1 { sub("/.*", "", $4); print $4 }')
        printf ', hop_bind: "%s:9444"' "$(before_port "${address:-${SETTINGS[NODE_ADDRESS]}}")"
    fi
}
