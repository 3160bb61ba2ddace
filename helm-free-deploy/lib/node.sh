# shellcheck shell=bash
# The node's directories and files. Sourced by bootstrap.sh.

# shellcheck source=/dev/null
. "${BASH_SOURCE[0]%/*}/observers.sh"

make_directories() {
    local etc=${SETTINGS[BOLABADEN_ETC]} state=${SETTINGS[BOLABADEN_STATE]} name
    make_top_directories
    make_own_copy
    # .env comes next, because it tells the next run that what follows is the node's.
    compose_env "$etc/compose.hosts.yaml" | put 0644 0:0 "$etc/.env"
    for name in "${ETC_DIRECTORIES[@]}" grafana/{provisioning,provisioning/dashboards,provisioning/datasources,dashboards}; do
        directory 0755 0:0 "$etc/$name"
    done
    if [ ! -d "$ROOT$etc/traefik/plugins-local" ]; then directory 0755 0:0 "$etc/traefik/plugins-local"; fi
    # Outrider writes into these two, and each proxy reads by its group. The files may have hashes and keys, so no other user gets in.
    directory 0750 65532:0 "$etc/traefik/dynamic"
    directory 0750 65532:99 "$etc/haproxy/conf.d"
    # Holds the registry if the nodes replicate it (REGISTRY=peers).
    directory 0755 65532:65532 "$etc/registry"
    directory 0755 0:0 "$state/made"
    # The socket by which Traefik and Outrider read Docker.
    directory 0750 0:65532 "$state/docker-filter"
    # What the filter shares with Outrider alone. By this directory Outrider knows that Traefik is behind the filter.
    if ! is_beside; then directory 0770 65532:65532 "$state/docker-filter/outrider"; fi
    directory 0700 0:0 "$state/traefik"
    directory 1777 0:0 "$state/traefik/outrider-tmp"
    # Holds HAProxy's sockets. HAProxy's user owns it, and the setgid bit gives the sockets its group.
    directory 2770 99:99 "$state/haproxy-run"
    directory 0750 65532:65532 "$state/outrider"
    directory 0750 999:999 "$state/redis"
    directory 0750 999:999 "$state/sentinel"
    directory 0750 65534:65534 "$state/prometheus"
    directory 0750 10001:10001 "$state/loki"
    directory 0750 0:0 "$state/alloy"
    directory 0750 472:472 "$state/grafana"
}

# Each replacement is quoted: otherwise bash 5.2 expands an & in the value to the matched @KEY@.
fill() { # TEMPLATE: its @KEY@s replaced
    local text key
    text=$(<"$HERE/$1")
    for key in "${KEYS[@]}"; do text=${text//"@$key@"/"${SETTINGS[$key]}"}; done
    text=${text//@BUNDLE@/"$BUNDLE"}
    for key in BIND_ADDRESS TCP_BIND REDIS_PASSWORD USE_LOOPBACK MIN_REPLICAS; do
        if [[ $text == *"@$key@"* ]]; then text=${text//"@$key@"/"$("${key,,}")"}; fi
    done
    printf '%s\n' "$text"
}

bind_address() { before_port "${SETTINGS[NODE_ADDRESS]}"; }

# Prints the password, escaped for use between double quotes.
redis_password() { secret redis_password | sed 's/[\\"]/\\&/g'; }

min_replicas() { echo $(($(node_count) > 1)); }

# Prints true if a node has a loopback address, as in a trial of several nodes on one machine.
use_loopback() {
    if [[ " ${SETTINGS[NODES]}" =~ =(127\.|::1( |$)) ]]; then echo true; else echo false; fi
}

new_watcher() {
    fill outrider/watcher.yaml.in | for_entry_points | for_own_traefik
    if outrider_orders; then
        echo "# One node orders each certificate, and all serve it: docs/certificates.md. With it you accept the authority's terms."
        certificates_line
    fi
    if [ -n "$(secret peers_token)" ]; then
        echo "# The nodes know each other by it: the same on all of them."
        echo "$PEERS_LINE"
    fi
}

# Filters a watcher.yaml, whose `api` may be indented or in braces. Without `api`, Outrider listens on the loopback, and needs no token.
with_read_token() {
    awk -v line='read_token_file: /etc/bolabaden/secrets/status_token' '
        below && !/^[ \t\r]*(#|$)/ {
            below = 0
            if (match($0, /^ *[{]/)) sub(/[{]/, "{" line ", ")
            else print (match($0, /^ +/) ? substr($0, 1, RLENGTH) : "  ") line
        }
        match($0, /(^\047?api\047?|"api") *: *[{]/) { $0 = substr($0, 1, RSTART + RLENGTH - 1) line ", " substr($0, RSTART + RLENGTH) }
        /^["\047]?api["\047]? *:[ \t\r]*(#.*)?$/ { below = 1 }
        { print }'
}

# A line that the owner has commented out counts too: that is how the status stays open.
lacks_read_token() { ! is_new_node && ! grep -qs read_token_file "$(etc_so_far)/watcher.yaml"; }

# watcher.yaml is the owner's once it is there. It only gains the token for reading, and the lines that node.env asks for.
make_watcher() {
    local file=${SETTINGS[BOLABADEN_ETC]}/watcher.yaml missing text
    missing=$(missing_watcher_lines)
    if is_new_node; then
        text=$(new_watcher)
    elif lacks_read_token; then
        text=$(with_read_token <"$ROOT$file")
    elif [ -n "$missing" ]; then
        text=$(<"$ROOT$file")
    else
        rights 0644 0:0 "$ROOT$file"
        return
    fi
    printf '%s\n' "$text" ${missing:+"$missing"} | put 0644 0:0 "$file"
}

# Prints a key and a self-signed certificate, which Traefik serves for names that have no other certificate.
default_certificate() {
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout - -out - -days 3650 -subj /CN=traefik 2>/dev/null
}

make_filter_files() {
    local file=${SETTINGS[BOLABADEN_ETC]}/docker-filter/haproxy.cfg
    if is_beside; then
        put 0644 0:0 "$file" <"$HERE/beside/docker-filter.cfg"
        return
    fi
    # The filter does not start without this file, which Outrider fills.
    put_once 0644 65532:65532 "${SETTINGS[BOLABADEN_STATE]}/docker-filter/outrider/refused.map" </dev/null
    put 0644 0:0 "$file" <"$HERE/docker-filter/haproxy.cfg"
}

make_files() {
    local etc=${SETTINGS[BOLABADEN_ETC]}
    make_node_env
    compose_hosts | put 0644 0:0 "$etc/compose.hosts.yaml"
    if [ -n "${CA_FILE:-}" ]; then put 0644 0:0 "$etc/ca.pem" <"$CA_FILE"; fi
    make_registry
    if is_beside; then make_beside_files; else make_watcher; fi
    if registry_travels; then link_registry; fi
    make_filter_files
    if [ ! -e "$ROOT$etc/traefik/default.pem" ]; then default_certificate; fi | put_once 0600 0:0 "$etc/traefik/default.pem"
    if writing; then record_entry_points "$ROOT$etc/traefik/traefik.yml"; fi
    fill traefik/traefik.yml.in | for_discovery | for_orderer | for_entry_points |
        put_merged traefik/traefik.yml.in "$etc/traefik/traefik.yml"
    API_KEY=$(random) awk '{ sub(/@API_KEY@/, ENVIRON["API_KEY"]); print }' "$HERE/traefik/dynamic/bolabaden-api.yaml.in" |
        put_once 0640 0:65532 "$etc/traefik/dynamic/bolabaden-api.yaml"
    fill traefik/dynamic/certificates.yaml.in | for_orderer | for_entry_points |
        put_merged traefik/dynamic/certificates.yaml.in "$etc/traefik/dynamic/certificates.yaml"
    put_merged haproxy/base.cfg "$etc/haproxy/base.cfg" <"$HERE/haproxy/base.cfg"
    make_observer_files
    if has_profile redis; then make_redis_files; fi
}
