# shellcheck shell=bash
# The entry points of the bundle's Traefik, which the owner may add to and rename. Sourced by settings.sh.

# The traefik.yml that this run writes, and its entry points.
NEXT_TRAEFIK='' NEXT_ENTRY_POINTS=''

# Prints NAME ADDRESS REUSEPORT for each entry point of the traefik.yml on standard input.
entry_points() { outrider_alone node entry-points; }

# The same for traefik.yml.in.
installers_entry_points() {
    local names=${SETTINGS[ENTRY_POINTS]:-web,websecure}
    printf '%s true\n' "${names%,*} :80" "${names#*,} :443" 'metrics 127.0.0.1:8082'
}

next_entry_points() { if [ -n "$NEXT_ENTRY_POINTS" ]; then echo "$NEXT_ENTRY_POINTS"; fi; }

# Gives a template's entry points web and websecure the names of ENTRY_POINTS.
for_entry_points() {
    local names=${SETTINGS[ENTRY_POINTS]:-web,websecure}
    sed -E "s/(^  |_entrypoint: )web(:?)\$/\1${names%,*}\2/; t
        s/(^  |_entrypoint: |\{to: |entryPoints: \[)websecure\b/\1${names#*,}/"
}

# Prints NAME HOST PORT for each entry point for TCP. The host * is every address.
tcp_entry_points() {
    next_entry_points | sed -En 's,^([^ ]+) \[?([^] ]*)\]?:([0-9]+)(/tcp)? .*,\1 \2 \3,Ip' | sed -E 's/ (0\.0\.0\.0|::)? / * /'
}

# Prints the ports at which other hosts reach Traefik.
traefik_ports() { { printf '%s\n' 80 443 && tcp_entry_points | awk '$2 !~ /^(127\.|::1$|localhost$)/ { print $3 }'; } | sort -nu; }

# Refuses a traefik.yml with which Traefik would not start, or would serve fewer sites.
check_entry_points() {
    local file=$ROOT${SETTINGS[BOLABADEN_ETC]}/traefik/traefik.yml name
    if ! has_profile edge || [ -z "$(next_entry_points)" ]; then return; fi
    for name in $({ grep -o '^entryPoints\b' <<<"$NEXT_TRAEFIK" || true; next_entry_points | cut -d ' ' -f 1; } | sort | uniq -d); do
        fail "$file has the key $name twice" "join the two blocks"
    done
    for name in $(next_entry_points | awk '$3 == "false" { print $1 }'); do
        warn "the entry point $name has reusePort: false, so each restart of Traefik refuses clients for some seconds: delete that key"
    done
    check_entry_point_ports "$file"
    check_lost_entry_points "$file"
}

# With reusePort two entry points can bind one address, and each then gets half of the clients.
check_entry_point_ports() { # FILE
    local name host port
    local -A first=()
    while read -r name host port; do
        if [ "${first[$host:$port]:=$name}" != "$name" ]; then
            fail "the entry points ${first[$host:$port]} and $name of $1 both listen at port $port" \
                "remove the one that you added. To rename an entry point, see docs/reference/installer.md#entry-points"
        elif [[ -z $ROOT && $port != @(80|443|8082) ]] && command -v ss >/dev/null; then
            check_port "$host" "$port" traefik "give the entry point $name another port in $1"
        fi
    done < <(tcp_entry_points)
}
