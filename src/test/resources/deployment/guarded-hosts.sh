#!/bin/bash
# Prints the source address that the node `far` sees of connections from the node `near` and its container. Neither node has a default
# route, and their link has a VPN's small MTU. All of it is in namespaces that end with this script.
#   guarded-hosts.sh 4|6
set -euo pipefail
if [ $$ != 1 ]; then exec unshare --mount --propagation=private --net --pid --mount-proc --kill-child bash "$0" "$@"; fi
mount -t tmpfs none /run
if [ "$1" = 4 ]; then FORM=10.99.N.H LENGTH=24 FAMILY=ip; else FORM=fd99:N::H LENGTH=64 FAMILY=ip6; fi

at() { nsenter --net="/run/netns/$1" "${@:2}"; } # HOST COMMAND...

address() { sed "s/N/$1/; s/H/$2/" <<<$FORM; } # NETWORK NUMBER

wire() { # NETWORK HOST HOST MTU
    ip -n "$2" link add "to-$3" mtu "$4" up type veth peer name "to-$2" mtu "$4" netns "$3"
    ip -n "$3" link set "to-$2" up
    ip -n "$2" addr add "$(address "$1" 1)/$LENGTH" dev "to-$3"
    ip -n "$3" addr add "$(address "$1" 2)/$LENGTH" dev "to-$2"
}

# Writes the files of a node beside a Traefik in that network, runs the unit's commands as at a boot, and prints what lint says.
# The owner then saves the whole ruleset, and loads it again.
guard() { # HOST host|bridge
    at "$1" bash -euo pipefail <<END
HERE=helm-free-deploy
for part in messages settings files; do . \$HERE/lib/\$part.sh; done
SETTINGS=([NODES]="near=$(address 1 1) far=$(address 1 2)" [PROFILES]=beside [BOLABADEN_ETC]=/run)
FACTS=\$'NETWORK=$2\\nPORTS=443 8443'
guard_text >\$(guard_file)
guard_unit | sed -n 's/^ExecStart=//p' | sh -e
nft list ruleset >/run/saved.nft
nft flush ruleset
nft -f /run/saved.nft
guard_gaps all
END
}

# Each answer is the client's address, padded to many packets.
serve() { # HOST
    read -r _ < <(at "$1" python3 -uSc '
import select, socket
listeners = [socket.create_server(("::", port), family=socket.AF_INET6, dualstack_ipv6=True) for port in (443, 8443, 5432)]
print()
while True:
    client, source = select.select(listeners, [], [])[0][0].accept()
    client.sendall(source[0].replace("::ffff:", "").encode().rjust(200_000))
    client.close()')
}

seen() { # TITLE HOST PORT [NUMBER OF THE ADDRESS]
    echo "$1: $(at "$2" timeout 20 bash -c "tr -d ' ' </dev/tcp/$(address 1 "${4:-2}")/$3")"
}

# Prints whether the rules drop Outrider's probe, after the owner's firewall has flushed them and systemd has run that key of the drop-in.
after_flush() { # KEY
    at near bash -euo pipefail <<END
HERE=helm-free-deploy
for part in messages settings; do . \$HERE/lib/\$part.sh; done
SETTINGS=([BOLABADEN_ETC]=/run)
nft flush ruleset
guard_drop_in | sed -n 's/^$1=-//p' | sh -e
python3 -Sc "import socket; own = socket.socket(type=socket.SOCK_DGRAM); own.bind(('\$GUARD_PROBE', 0)); own.sendto(b'.', own.getsockname())" \\
    2>/dev/null && echo "$1: no rules" || echo "$1: rules"
END
}

for host in near far box proxy; do
    ip netns add $host
    ip -n $host link set lo up
    at $host sysctl -qw net.ipv4.ip_forward=1 net.ipv6.conf.all.forwarding=1 net.ipv6.conf.default.accept_dad=0
done
wire 1 near far 1280
wire 2 near box 1500
wire 3 far proxy 1500
ip -n box route add default via "$(address 2 1)"
ip -n proxy route add default via "$(address 3 1)"
ip -n far addr add "$(address 1 9)/$LENGTH" dev to-near
ip -n far link add docker0 up type bridge
ip -n far addr add 172.17.0.1/16 dev docker0
at near nft "table $FAMILY nat { chain out { type nat hook postrouting priority 100; iifname to-box masquerade; }; }"
serve far
serve proxy

guard near host
seen "container, while only its own node has the rules" box 443
guard far host
seen container box 443
seen "container, at a further entry point" box 8443
seen "container, at a floating address" box 443 9
seen "container, at a database" box 5432
seen node near 443

at far nft "table $FAMILY nat { chain in { type nat hook prerouting priority -100; tcp dport 443 dnat to $(address 3 2); }; }"
guard far bridge >/dev/null
seen "container, to a bridged Traefik" box 443
seen "node, to a bridged Traefik" near 443
said=$(guard near bridge)
seen "bridged Traefik" box 443
echo "lint: $(grep -o 'its Traefik is in a bridge network' <<<"$said")"
for key in ExecStart ExecStartPost ExecReload ExecStopPost; do after_flush $key; done
