# shellcheck shell=bash
# The address guard: firewall rules that keep a container from forging a client's address at another node. Sourced by settings.sh.
#
# Traefik believes the client address that a node tells it, and Docker gives a container's connection its node's address. So the sender
# marks such connections by a low TTL, and the receiver gives them a source that Traefik does not trust. Neither rule refuses anything,
# and either is harmless without the other, so nodes can get them in any order.

# Not `outrider`, which the manual of earlier releases had owners make by hand.
GUARD_TABLE='inet outrider_guard'
GUARD_UNIT=outrider-guard.service
UNITS=/etc/systemd/system
GUARD_LINKS=("$UNITS"/{multi-user.target,docker.service,nftables.service}".wants/$GUARD_UNIT")
GUARD_DROP_IN=$UNITS/nftables.service.d/outrider-guard.conf
# Where Debian and Ubuntu, and where Fedora and its relatives, keep the owner's ruleset.
SAVED_RULESETS=(/etc/nftables.conf /etc/sysconfig/nftables.conf)

# Outrider may not read the firewall. It knows that the rules are loaded while they drop its datagram to this address: AddressGuardCheck.
GUARD_PROBE=127.79.71.1

# Half of Linux's 64: across up to 31 routers, a marked packet arrives and a node's own is not taken for marked.
GUARD_TTL=32

# Linux looks for a route to the untrusted source before it restores the real one. For IPv4, docker0 has that route.
UNTRUSTED_IPV6=fd6f:7574:7269::fe

untrusted_ipv4() {
    local docker=''
    if [ -z "$ROOT" ]; then docker=$({ ip -o -4 addr show dev docker0 2>/dev/null || true; } | awk 'NR == 1 { print $4 }'); fi
    docker=${docker:-172.17.0.1}
    echo "${docker%.*}.254"
}

guard_file() { echo "${SETTINGS[BOLABADEN_ETC]:-/etc/bolabaden}/address-guard.nft"; }

# Prints the nodes' addresses of that family, separated by commas.
guarded_addresses() { # ip|ip6
    tr ' ' '\n' <<<"${SETTINGS[NODES]} ${ALSO_TRUSTED:-}" | sed 's/.*=//' | sort -u |
        awk -v family="$1" 'NF && (index($0, ":") > 0) == (family == "ip6")' | paste -sd ,
}

# Such a Traefik's own requests to other nodes cannot be told from those of other containers.
has_bridged_traefik() {
    if is_beside; then
        [ "$(fact NETWORK)" != host ]
    else
        [ -z "$ROOT" ] && [[ $(property "$(container_of traefik)" '{{.HostConfig.NetworkMode}}') != @(host|) ]]
    fi
}

guarded_ports() { if is_beside; then words "80 443 $(fact PORTS)" | tr ' ' '\n' | sort -nu; else traefik_ports; fi | paste -sd ,; }

# A node may have further private addresses, such as a floating one. A node's connection that another node only routes stays unmarked.
guard_rules() { # ip|ip6, NAME OF THE TTL, UNTRUSTED SOURCE, PRIVATE RANGES
    local nodes marked targets
    nodes=$(guarded_addresses "$1")
    if [ -z "$nodes" ]; then return; fi
    marked="$1 saddr {$nodes} $1 $2 <= $GUARD_TTL meta l4proto tcp ct original proto-dst @ports"
    echo "distrust $marked snat $1 to $3"
    if has_bridged_traefik; then
        echo "distrust_published ct status dnat $marked masquerade"
        return
    fi
    for targets in "$nodes" "$4"; do
        echo "mark_forwarded $1 saddr {$nodes} $1 daddr {$targets} meta l4proto tcp ct direction original" \
            "ct original $1 saddr != {$nodes} $1 $2 > $GUARD_TTL $1 $2 set $GUARD_TTL"
    done
}

# nft loads a file in one transaction. By the comment, is_guard_loaded tells these rules from earlier ones.
# The set of ports has a name, because nftables 1.0.6 lists an anonymous one in a form that it cannot load again.
guard_text() {
    local rules ports
    ports=$(guarded_ports)
    rules=$(
        guard_rules ip ttl "$(untrusted_ipv4)" 10.0.0.0/8,100.64.0.0/10,172.16.0.0/12,192.168.0.0/16
        guard_rules ip6 hoplimit $UNTRUSTED_IPV6 fc00::/7
        echo "mark_forwarded ip daddr $GUARD_PROBE meta l4proto udp drop"
    )
    cat <<END
# Made by bootstrap.sh, anew at each run. These rules keep containers from forging a client's address: docs/security.md.
add table $GUARD_TABLE
delete table $GUARD_TABLE
table $GUARD_TABLE {
    set ports { type inet_service; elements = { $ports }; }
    chain mark_forwarded { type filter hook postrouting priority 200; }
    chain distrust { type nat hook input priority 99; }
    chain distrust_published { type nat hook postrouting priority 99; }
}
END
    awk -v table="$GUARD_TABLE" -v sum="$(cksum <<<"$ports $rules")" '{ print "add rule", table, $0, "comment \"" sum "\"" }' <<<"$rules"
    # Nothing loads the files below --root, and a node that is alone needs no rules yet.
    if [ -z "$ROOT" ] && [ "$(node_count)" -gt 1 ]; then echo "# Outrider warns while these rules are not loaded."; fi
}

guard_commands() {
    if [ -n "$(guarded_addresses ip6)" ]; then echo "ip -6 route replace local $UNTRUSTED_IPV6 dev lo"; fi
    echo "nft -f $(guard_file)"
}

guard_unit() {
    cat <<END
# Made by bootstrap.sh, anew at each run.
[Unit]
Description=Outrider's firewall rules against forged client addresses
RequiresMountsFor=${SETTINGS[BOLABADEN_ETC]}
Before=docker.service
After=nftables.service

[Service]
Type=oneshot
RemainAfterExit=yes
$(guard_commands | sed 's/^/ExecStart=/')
ExecReload=nft -f $(guard_file)

[Install]
WantedBy=multi-user.target docker.service nftables.service
END
}

# A failure is ignored, so that the owner's firewall never depends on these rules.
guard_drop_in() {
    cat <<END
# Made by bootstrap.sh, anew at each run. nftables.service flushes all rules, so it loads Outrider's again.
[Service]
ExecStartPost=-nft -f $(guard_file)
ExecReload=-nft -f $(guard_file)
ExecStopPost=-nft -f $(guard_file)
END
}

has_systemd() { [ -d /run/systemd/system ]; }

is_guard_loaded() {
    [ "$(nft "list table $GUARD_TABLE" 2>/dev/null | grep -o 'comment ".*')" = "$(grep -so 'comment ".*' "$(guard_file)" || echo none)" ]
}

# Writes or removes the files. Only load_guard adds rules to the kernel.
make_guard() {
    local link
    if [ "${SETTINGS[ADDRESS_GUARD]}" = no ]; then
        remove_guard
        return
    fi
    guard_text | put 0644 0:0 "$(guard_file)"
    guard_unit | put 0644 0:0 "$UNITS/$GUARD_UNIT"
    guard_drop_in | put 0644 0:0 "$GUARD_DROP_IN"
    for link in "${GUARD_LINKS[@]}"; do
        if [ -L "$ROOT$link" ]; then continue; fi
        changed "$ROOT$link"
        if writing; then mkdir -p "$ROOT${link%/*}" && ln -s "../$GUARD_UNIT" "$ROOT$link"; fi
    done
}

must_load_guard() { [[ ${SETTINGS[ADDRESS_GUARD]} = yes && $EUID -eq 0 ]] && command -v nft >/dev/null && ! is_guard_loaded; }

# A node serves without the rules too, so a failure is left to advise_on_guard.
load_guard() {
    if ! must_load_guard || ! guard_commands | sh -e || ! has_systemd; then return 0; fi
    if ! systemctl daemon-reload || ! systemctl start $GUARD_UNIT; then warn "systemd does not start $GUARD_UNIT, see above"; fi
}

saved_copies_of_guard() { grep -lsF "table $GUARD_TABLE" "${SAVED_RULESETS[@]}" || true; }

remove_guard() {
    local file
    if [ ! -e "$ROOT$(guard_file)" ]; then return; fi
    changed "$ROOT$(guard_file) is removed, with its firewall rules and $GUARD_UNIT"
    if ! writing; then return; fi
    if [ -z "$ROOT" ]; then
        if has_systemd; then systemctl stop $GUARD_UNIT || true; fi
        nft "delete table $GUARD_TABLE" 2>/dev/null || true
        ip -6 route del local $UNTRUSTED_IPV6 dev lo 2>/dev/null || true
        for file in $(saved_copies_of_guard); do
            warn "$file has a copy of the removed rules, which the next boot loads. Delete the table $GUARD_TABLE from that file"
        done
    fi
    rm -f "${GUARD_LINKS[@]/#/$ROOT}" "$ROOT$UNITS/$GUARD_UNIT" "$ROOT$GUARD_DROP_IN" "$ROOT$(guard_file)"
    rmdir "$ROOT$UNITS"/{docker,nftables}.service.wants "$ROOT${GUARD_DROP_IN%/*}" 2>/dev/null || true
    if [ -z "$ROOT" ] && has_systemd; then systemctl daemon-reload; fi
}

# Prints why containers can forge a client's address, with the fix. With `lost`, prints only rules that the node should have and lacks.
guard_gaps() { # all|lost
    local risk="containers can forge a client's address and pass IP allowlists"
    if [ "$(node_count)" -lt 2 ]; then return; fi
    if [ ! -e "$(guard_file)" ]; then
        if [ "$1" = all ] && { is_beside || grep -qs '^[^#]*trustedIPs' "$(etc_so_far)/traefik/traefik.yml"; }; then
            echo "$risk, because this node's firewall rules are turned off. Run: sudo $BUNDLE/bootstrap.sh --set ADDRESS_GUARD=yes"
        fi
    elif [ $EUID -eq 0 ] && ! command -v nft >/dev/null; then
        echo "$risk, because this host lacks the program nft. Install the package nftables, and run: sudo $BUNDLE/bootstrap.sh"
    elif [ $EUID -eq 0 ] && ! is_guard_loaded; then
        echo "$risk, because the firewall rules of $(guard_file) are not loaded. Run: sudo $BUNDLE/bootstrap.sh"
    elif [ "$1" = all ] && ! grep -qE '^add rule .* (ttl|hoplimit) set ' "$(guard_file)"; then
        echo "this node's $risk at other nodes, because its Traefik is in a bridge network too." \
            "Give Traefik network_mode: host, and run: sudo $BUNDLE/bootstrap.sh"
    fi
}

advise_on_guard() {
    local gap
    gap=$(guard_gaps "$(if [ -e "$(guard_file)" ]; then echo all; else echo lost; fi)")
    if [ -n "$gap" ]; then warn "$gap"; fi
    if touched "$UNITS/$GUARD_UNIT" && ! has_systemd; then
        say "this host has no systemd, so have it run this at each boot: $(guard_commands | paste -sd ';')"
    fi
}
