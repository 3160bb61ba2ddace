# shellcheck shell=bash
# Copies the nodes' files, on which Outrider works out what changes. No node is changed. Sourced by apply.sh and node.sh.
#
# $WORK/here describes this node, and $WORK/nodes/NAME another one:
#   facts, editions   its settings from node.env, and the index of its history
#   present/, made/   its files, and what the installer had written there
#   next/             what this node shares, rewritten with that node's name and addresses
#   merged/           its files after the change
#   history/          the editions that it lacks, rewritten in the same way
#   plan              a line "add|change|remove|keep|conflict FILE" for each file that differs
# Only this node has:
#   past/             the texts of its editions
#   named, replaced   the paths that its configuration names, and the files among them that have changed since their last edition

declare -A OVERWRITTEN=()
PUBLIC_ADDRESSES=()

fact_of() { sed -n "s/^$2=//p" "$1/facts" | tail -n 1; } # DIRECTORY KEY

planned_files() { sed -En "s/^($2) //p" "$1/plan"; } # DIRECTORY PATTERN OF ACTIONS

only_public_address() {
    local address found=()
    for address in $(ip -o -4 addr show scope global | awk '{ sub("/.*", "", $4); print $4 }'); do
        if is_public_address "$address"; then found+=("$address"); fi
    done
    if [ ${#found[@]} -eq 1 ]; then echo "${found[0]}"; fi
}

# Only Docker knows that a bridge with a name of the owner's is one of its networks.
named_bridges() {
    docker network ls --quiet --filter driver=bridge 2>/dev/null |
        xargs -r docker network inspect --format '{{index .Options "com.docker.network.bridge.name"}}' 2>/dev/null | tr '\n' ' ' || true
}

docker_networks() {
    ip -o addr show | awk -v named=" $(named_bridges) " '
        $2 ~ /^(docker|podman|virbr|lx[cd]br|br-[0-9a-f]+$)/ || index(named, " " $2 " ") { printf "%s ", $4 }'
}

# Debian gives a host's own name the address 127.0.1.1. On the other nodes that name still means this host.
loopback_names() {
    awk '{ sub(/[#\r].*/, "") } $1 ~ /^(127\.|::1$)/ && $1 != "127.0.1.1" { for (i = 2; i <= NF; i++) printf "%s ", $i }' /etc/hosts
}

listening_ports() { ss -Hltn | awk '{ sub(/.*:/, "", $4); printf "%s ", $4 }'; }

describe_node() { # NEW DIRECTORY, with further files on standard input
    local key
    { cat && configuration_files; } | sort -u | copy_files "${SETTINGS[BOLABADEN_ETC]}" "$1/present"
    copy_installers_files "$1/made"
    editions >"$1/editions"
    {
        for key in "${KEYS[@]}"; do echo "$key=${SETTINGS[$key]}"; done
        echo "INTERFACE_ADDRESS=$(only_public_address)"
        echo "DOCKER_NETWORKS=$(docker_networks)"
        echo "LOOPBACK_NAMES=$(loopback_names)"
        echo "LISTENING_PORTS=$(listening_ports)"
        echo "OVERRIDE=$(checksums "${SETTINGS[BOLABADEN_ETC]}" <<<compose.override.yaml)"
    } >"$1/facts"
}

export_settings() {
    describe_node "$WORK/here"
    tar -C "$WORK/here" --numeric-owner -c .
}

read_own_settings() {
    rm -rf "$WORK/here"
    describe_node "$WORK/here" </dev/null
    copy_shared_files "$WORK/here"
    copy_editions "$WORK/here/past"
    cp -a "$WORK/here/present" "$WORK/here/merged"
    : >"$WORK/here/plan"
}

review() { # DIRECTORY
    if [ "$ANYWAY" = yes ]; then outrider_on "$WORK" review "$1" --anyway; else outrider_on "$WORK" review "$1"; fi
}

# Reports a failure if the node would get an address that means something else there.
check_addresses() { # DIRECTORY NAME
    if [ -z "$(planned_files "$1" 'add|change')" ] || outrider_on "$WORK" addresses "$1" "$WORK/here"; then return; fi
    fail "$2 would get a host-local address, which may be another program's there, see above" \
        "to keep the setting on this node, end its line with '$LOCAL_MARK'. To share it on purpose, end it with '# same on every node'. As the first line of a dynamic file, either comment covers the whole file"
}

has_dns() { grep -qs '^dns:' "$1/watcher.yaml"; } # DIRECTORY

# The copies give each file its owner and mode. `write_plans` changes only their texts.
prepare_plan() { # DIRECTORY OF THE OTHER NODE
    installers_watcher "$1" >"$1/made/watcher.yaml"
    cp -a "$WORK/here/next" "$1/next"
    cp -a "$1/present" "$1/merged"
}

write_plans() { # OPTION OR DIRECTORY OF ANOTHER NODE...
    local file options=("${PUBLIC_ADDRESSES[@]/#/--public-address=}")
    for file in "${!OVERWRITTEN[@]}"; do options+=("--overwrite=$file"); done
    rm -rf "$WORK/here/history"
    outrider_on "$WORK" plan "$WORK/here" "$@" "${options[@]}"
}

fetch_settings() { # NAME TARGET
    local node=$WORK/nodes/$1
    rm -rf "$node"
    mkdir -p "$node"
    files_in "$WORK/here/next" | on "$2" "$BUNDLE/apply.sh" --export | tar -C "$node" --numeric-owner -xp
    prepare_plan "$node"
}
