#!/bin/bash
# Notes the ports of tcp services that this host's firewall closes for its own containers, and the public ports that it closes for clients,
# in the file closed-ports. Outrider makes a cause of each line.
# bootstrap.sh runs this, and so do `outrider status`, `explain` and `discovered`. Without root it does nothing.
#
#   check-firewall.sh DOCKER_ADDRESS BOLABADEN_ETC
set -euo pipefail

HERE=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
for part in messages firewall; do
    # shellcheck source=/dev/null
    . "$HERE/lib/$part.sh"
done
if [ $# -ne 2 ]; then usage "${BASH_SOURCE[0]}" && exit 2; fi
ADDRESS=$1 RENDERED=$2/haproxy/conf.d/outrider.cfg NOTED=$2/closed-ports

# Prints the ports that HAProxy binds for tcp services at Docker's address, or at all addresses.
bound_ports() {
    if [ "$ADDRESS" = none ] || [ ! -r "$RENDERED" ]; then return; fi
    awk -v address="$ADDRESS" '
        /^[a-z]/ { of_hop = $2 ~ /^outrider:hop/ }
        $1 == "bind" && !of_hop && split($2, part, ":") == 2 && (part[1] == address || part[1] ~ /^(\*|0\.0\.0\.0)?$/) { print part[2] }' "$RENDERED"
}

# Prints INTERFACE RANGE CONTAINER_ADDRESS for each network of Compose, or for Docker's default network if there is no other.
container_networks() {
    { ip -o -4 route show proto kernel 2>/dev/null || true; } | awk '
        { split($1, part, /[.\/]/); line = $3 " " $1 " " part[1] "." part[2] "." part[3] "." part[4] + 2 "\n" }
        $3 == "docker0" { default_network = line }
        $3 ~ /^br-[0-9a-f]+$/ && length($3) == 15 { own = own line }
        END { printf "%s", own ? own : default_network }'
}

command_to_open() { # PORT RANGE PROGRAM CHAIN...
    case $3 in
        ufw) echo "sudo ufw allow proto tcp from $2 to $ADDRESS port $1" ;;
        firewalld)
            echo "sudo firewall-cmd --permanent --add-rich-rule='rule family=ipv4 source address=$2 destination address=$ADDRESS" \
                "port port=$1 protocol=tcp accept' && sudo firewall-cmd --reload"
            ;;
        nftables) echo "sudo nft insert rule ${*:4} ip saddr $2 ip daddr $ADDRESS tcp dport $1 accept" ;;
        *) echo "sudo $3 -t $4 -I $5 -s $2 -d $ADDRESS -p tcp --dport $1 -j ACCEPT" ;;
    esac
}

closing_chain() { # PORT INTERFACE SOURCE
    awk -v version=4 -v port="$1" -v address="$ADDRESS" -v interface="$2" -v source="$3" -f "$HERE/lib/firewall.awk" <<<"$RULES" | sed -n 1p
}

# Prints the line for a port that is closed for the networks. An owner who has opened it for single networks has chosen those.
# But a rule for all of 172.16.0.0/12 is meant for every container, and misses the networks that Docker makes when that range is used up.
judge() { # PORT
    local interface range source place program chain first='' opened='' remedy whom="Docker's networks"
    while read -r interface range source; do
        place=$(closing_chain "$1" "$interface" "$source")
        if [ -z "$place" ]; then opened=$interface; elif [ -z "$first" ]; then first="$range $place"; fi
    done <<<"$NETWORKS"
    if [ -z "$first" ]; then return; fi
    if [ -n "$opened" ]; then
        if [[ $first == 172.* || -n $(closing_chain "$1" "$opened" 172.16.0.2)$(closing_chain "$1" "$opened" 172.31.255.254) ]]; then return; fi
        whom="Docker's network ${first%% *}"
    fi
    read -r range program chain <<<"$first"
    # Docker takes its networks from this range first, so the rule holds for later projects too.
    if [[ $range =~ ^172\.(1[6-9]|2[0-9]|3[01])\. ]]; then range=172.16.0.0/12; fi
    program=$(managed_by "$(firewall_manager)" "$program" "$chain")
    remedy=$(command_to_open "$1" "$range" "$program" "${chain%% *}" "${chain#* }")
    if [[ $program != @(ufw|firewalld) ]]; then remedy+=", and save the rules"; fi
    printf '%s\t%s\t%s\n' "$1" "this host's firewall closes $ADDRESS:$1 for $whom ($program, chain $chain)" "$remedy"
}

public_ports() { sed -n 's/^# Port \([0-9]*\) is public\.$/\1/p' "$RENDERED" 2>/dev/null || true; }

# Prints the line for a public port that is closed. An owner who has a rule for that port has chosen its clients.
judge_public() { # PORT
    local program chain
    if grep -vF " $ADDRESS" <<<"$RULES" | grep -E "dports? [{0-9, ]*\b$1\b" >/dev/null; then return; fi
    read -r program chain < <(closed_by "$RULES" 4 "$1") || return 0
    program=$(managed_by "$(firewall_manager)" "$program" "$chain")
    printf '%s\t%s\t%s\tpublic\n' "$1" "this host's firewall closes the public port $1 ($program, chain $chain)" \
        "$(how_to_open "$1" "$program" "${chain%% *}" "${chain#* }")"
}

if [ $EUID -ne 0 ]; then exit; fi
PORTS=$(bound_ports) CLOSED='' RULES=''
if [ -n "$PORTS" ] && NETWORKS=$(container_networks) && [ -n "$NETWORKS" ]; then
    RULES=$(firewall_rules 4)
    CLOSED=$(for port in $PORTS; do judge "$port"; done)
fi
if [ -n "$(public_ports)" ]; then
    RULES=${RULES:-$(firewall_rules 4)}
    CLOSED=$({ for port in $(public_ports); do judge_public "$port"; done && echo "$CLOSED"; } | awk 'NF && !seen[$1]++')
fi
if [ -z "$CLOSED" ]; then
    rm -f "$NOTED"
elif [ "$CLOSED" != "$(cat "$NOTED" 2>/dev/null)" ]; then
    (umask 022 && echo "$CLOSED" >"$NOTED.$$" && mv "$NOTED.$$" "$NOTED")
fi
