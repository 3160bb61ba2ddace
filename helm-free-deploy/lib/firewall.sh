# shellcheck shell=bash
# Whether the host's firewall lets visitors in. The bundle's Traefik is in the host's network, so unlike a published port it is behind that
# firewall. ufw and firewalld are judged by the rules that they have loaded. Sourced by checks.sh and check-firewall.sh.

# Prints the rules for that version of IP, each program's below a line with its name.
firewall_rules() { # 4|6
    local program=ip${1#4}tables
    # The legacy program would load its kernel module, so it is asked only if it has tables.
    if grep -qs . "/proc/net/ip${1#4}_tables_names"; then
        echo "@ $program-legacy"
        "$program-legacy-save" || "$program-save" || true
    fi
    echo "@ $program"
    "$program-nft-save" || true
    echo "@ nftables"
    nft list ruleset || true
} 2>/dev/null

# Prints the interface and the address at which visitors arrive: those of the default route. The interface is empty without such a route.
way_in() { # 4|6
    local interface address
    interface=$({ ip "-$1" route show default || true; } | sed -n 's/.* dev \([^ ]*\).*/\1/p' | sed -n 1p)
    address=$({ ip -o "-$1" addr show scope global ${interface:+dev "$interface"} || true; } | awk 'NR == 1 { sub("/.*", "", $4); print $4 }')
    echo "${address:-${SETTINGS[NODE_ADDRESS]}} $interface"
} 2>/dev/null

# Prints the program and the chain that refuse a stranger's connection, or nothing if it gets in.
closed_by() { # RULES 4|6 PORT [ADDRESS]
    local address interface
    read -r address interface < <(way_in "$2")
    awk -v version="$2" -v port="$3" -v address="${4:-$address}" -v interface="$interface" -f "$HERE/lib/firewall.awk" <<<"$1"
}

# Prints ufw or firewalld if one of them manages the firewall.
firewall_manager() {
    if LC_ALL=C ufw status 2>/dev/null | grep '^Status: active' >/dev/null; then
        echo ufw
    elif firewall-cmd --state &>/dev/null; then
        echo firewalld
    fi
}

# Prints the manager if that chain is its own, and else the program.
managed_by() { # MANAGER PROGRAM CHAIN
    if [[ $1:$2 == ufw:ip*tables* || $1:$3 == firewalld:*firewalld* || $1:$2 == firewalld:ip*tables* ]]; then echo "$1"; else echo "$2"; fi
}

how_to_open() { # PORTS PROGRAM CHAIN...
    local ports=$1
    shift
    case $1 in
        ufw) echo "sudo ufw allow $ports/tcp" ;;
        firewalld) echo "sudo firewall-cmd --permanent --add-port=${ports//,//tcp --add-port=}/tcp && sudo firewall-cmd --reload" ;;
        nftables) echo "sudo nft insert rule ${*:2} tcp dport '{ ${ports//,/, } }' accept, and write that into /etc/nftables.conf" ;;
        *) echo "sudo $1 -t $2 -I $3 -p tcp -m multiport --dports $ports -j ACCEPT, and save the rules" ;;
    esac
}

# Warns of each chain that closes a port for visitors. Returns 1 if there is one.
check_visitors_ports() { # RULES 4|6 MANAGER
    local port place program chain
    local -A closed=()
    for port in 80 443; do
        while read -r place; do closed[$place]+="${closed[$place]:+ and }$port"; done < <(closed_by "$1" "$2" $port)
    done
    for place in "${!closed[@]}"; do
        read -r program chain <<<"$place"
        program=$(managed_by "$3" "$program" "$chain")
        warn "the firewall closes TCP ${closed[$place]} over IPv$2 ($program, chain $chain). Clients and the certificate authority need" \
            "80 and 443: $(how_to_open 80,443 "$program" "${chain%% *}" "${chain#* }")"
    done
    [ ${#closed[@]} -eq 0 ]
}

check_nodes_ports() {
    local ports=9180 address=${SETTINGS[NODE_ADDRESS]} version=4
    if has_profile redis; then ports+=",6379,6380,26379"; fi
    if has_profile observability && logs_go_to "$address"; then ports+=,3100; fi
    if [[ $address == *:* ]]; then version=6; fi
    if [ -n "$(closed_by "$(firewall_rules $version)" $version 9180 "$address")" ]; then
        ok "the firewall keeps strangers from $address; it has to let the other nodes reach TCP $ports there"
    else
        warn "if others than your nodes can reach $address, close TCP $ports to them: this host does not (docs/reference/installer.md#ports)"
    fi
}

check_firewall() {
    local rules manager open=yes
    if [ $EUID -ne 0 ]; then
        warn "only root can read the firewall, so whether it lets clients reach TCP 80 and 443 is not known"
        return
    fi
    rules=$(firewall_rules 4) manager=$(firewall_manager)
    if ! has_profile edge && ! stored_facts | grep -x NETWORK=host >/dev/null; then
        : # Docker opens the ports that a Traefik in a bridge network publishes.
    elif [ -n "$manager" ] && ! grep -E 'hook input|^:INPUT' <<<"$rules" >/dev/null; then
        warn "the firewall $manager is active, and its rules cannot be read. If it closes TCP 80 or 443: $(how_to_open 80,443 "$manager")"
    else
        check_visitors_ports "$rules" 4 "$manager" || open=no
        if [ -n "$(ip -o -6 addr show scope global 2>/dev/null | grep -v ' inet6 f[cd]' || true)" ]; then
            check_visitors_ports "$(firewall_rules 6)" 6 "$manager" || open=no
        fi
        if [ $open = yes ]; then ok "no firewall of this host blocks clients"; fi
    fi
    check_nodes_ports
}
