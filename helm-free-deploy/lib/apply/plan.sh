# shellcheck shell=bash
# Works out what changes on a node, and changes nothing. Sourced by apply.sh and node.sh.
#
# $WORK/here describes this node, and $WORK/nodes/NAME another one:
#   facts, editions   its settings from node.env, and the index of its history
#   present/, made/   its files, and what the installer had written there
#   base/, next/      what this node shared before and shares now, both rewritten with that node's name and addresses
#   merged/           its files after the change
#   history/          the editions that it lacks, rewritten in the same way
#   plan              a line "add|change|remove|keep|conflict FILE" for each file that differs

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

docker_networks() { ip -o addr show | awk '$2 ~ /^(docker|podman|virbr|lx[cd]br|br-[0-9a-f]+$)/ { printf "%s ", $4 }'; }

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
    copy_shared_files "$WORK/here/next"
    cp -a "$WORK/here/present" "$WORK/here/merged"
    : >"$WORK/here/plan"
}

# Runs a step of Outrider's on the copies, as root, because they have secrets.
outrider_on_copies() { # ARGUMENT...
    docker run --rm --network none --pull never --read-only --tmpfs /tmp --no-healthcheck --label traefik.enable=false \
        --user 0:0 --security-opt label=disable -v "$WORK:$WORK" "$(edge_image)" node "$@" </dev/null
}

review() { # DIRECTORY
    if [ "$ANYWAY" = yes ]; then outrider_on_copies review "$1" --anyway; else outrider_on_copies review "$1"; fi
}

# Reports a failure if the node would get an address that means something else there.
check_addresses() { # DIRECTORY NAME
    if [ -z "$(planned_files "$1" 'add|change')" ] || outrider_on_copies addresses "$1" "$WORK/here"; then return; fi
    fail "$2 would get a host-local address, which may be another program's there, see above" \
        "to keep the setting on this node, end its line with '$LOCAL_MARK'. To share it on purpose, end it with '# same on every node'. As the first line of a dynamic file, either comment covers the whole file"
}

# shellcheck disable=SC2030 # only unfold_nodes shall see these nodes
with_nodes() ( # NODES
    SETTINGS[NODES]=$1
    fold_nodes | unfold_nodes
)

# The option wins over node.env. The address of a network interface counts last, and not where the nodes look their addresses up.
settle_public_address() { # DIRECTORY
    local given name=${1##*/}
    if [ -z "$(fact_of "$1" PUBLIC_ADDRESS)" ] && ! grep -qE '^[^#]*\b(echo|interface):' "$WORK/here/next/watcher.yaml"; then
        given=$(fact_of "$1" INTERFACE_ADDRESS)
        echo "PUBLIC_ADDRESS=$given" >>"$1/facts"
    fi
    for given in "${PUBLIC_ADDRESSES[@]}"; do
        if [[ $name. != "${given%%=*}".* ]]; then continue; fi
        echo "PUBLIC_ADDRESS=${given#*=}" >>"$1/facts"
        if ! has_dns "$1/present"; then filter_file "$1/base/watcher.yaml" without_section dns; fi
    done
}

has_dns() { grep -qs '^dns:' "$1/watcher.yaml"; } # DIRECTORY

translate() { # DIRECTORY
    local version
    for version in base next; do
        # An owner's own Traefik has its files elsewhere.
        if ! has_profile edge || [[ $(fact_of "$1" PROFILES) != *edge* ]]; then rm -rf "$1/$version/traefik"; fi
        filter_file "$1/$version/traefik/traefik.yml" with_nodes "$(fact_of "$1" NODES)"
    done
    settle_public_address "$WORK/here"
    settle_public_address "$1"
    outrider_on_copies translate "$1" "$WORK/here"
}

# Merges a configuration file into $WORK/result.
merge_configuration() { # DIRECTORY FILE
    local theirs=$1/present/$2 base=$1/base/$2
    if [ -n "${OVERWRITTEN[$2]:-}" ]; then
        base=$WORK/overwritten
        rm -f "$base"
        if [ -e "$theirs" ]; then without_local_lines <"$theirs" >"$base"; fi
    fi
    merge_file "$theirs" "$base" "$1/next/$2" >"$WORK/result"
}

# The same for a named file, of which the base has the checksum. The installer leaves a secret that it was not given empty.
merge_named_file() { # DIRECTORY FILE
    local theirs=$1/present/$2 base=$1/base/$2 ours=$1/next/$2
    if [[ -n ${OVERWRITTEN[$2]:-} ]] || { [ ! -e "$base" ] && ! grep -qs . "$theirs"; } || has_checksum "$theirs" "$base"; then
        cat "$ours" >"$WORK/result"
    elif has_checksum "$ours" "$base"; then
        if [ -e "$theirs" ]; then cat "$theirs"; fi >"$WORK/result"
    else
        return 1
    fi
}

has_checksum() { [ -e "$1" ] && sha256sum <"$1" | cmp -s - "$2"; } # PATH PATH OF THE CHECKSUM

# Brings one file of merged/ up to date, and prints its lines of the plan. A file that is no longer named stays where it is.
plan_file() { # DIRECTORY FILE
    local theirs=$1/present/$2 ours=$1/next/$2 merged=$1/merged/$2 merge=merge_configuration
    if is_same "$theirs" "$ours" || is_local "$theirs"; then return; fi
    if ! is_configuration "$2"; then merge=merge_named_file; fi
    if [[ $merge == merge_named_file && ! -e $ours ]]; then return; fi
    if ! $merge "$1" "$2"; then
        echo "conflict $2"
        return
    fi
    if [[ ! -s $WORK/result && (! -e $ours || -s $ours) ]]; then
        if [[ -s $theirs || (-e $theirs && ! -e $ours) ]]; then rm "$merged" && echo "remove $2"; fi
    elif ! is_same "$WORK/result" "$theirs"; then
        copy_files "$1/next" "$1/merged" <<<"$2"
        cat "$WORK/result" >"$merged"
        if [ -e "$theirs" ]; then echo "change $2"; else echo "add $2"; fi
    fi
    if ! is_same "$merged" "$ours"; then echo "keep $2"; fi
}

copy_versions() { # DIRECTORY
    make_base "$1"
    copy_missed_editions "$1"
    cp -a "$WORK/here/next" "$1/next"
    cp -a "$1/present" "$1/merged"
}

write_plan() { # DIRECTORY
    local file
    translate "$1"
    { files_in "$1"/{base,next} && printf '%s\n' "${!OVERWRITTEN[@]}"; } | sed '/^$/d' | sort -u |
        while IFS= read -r file; do plan_file "$1" "$file"; done >"$1/plan"
}

plan_node() { # NAME TARGET
    local node=$WORK/nodes/$1
    rm -rf "$node"
    mkdir -p "$node"
    files_in "$WORK/here/next" | on "$2" "$BUNDLE/apply.sh" --export | tar -C "$node" --numeric-owner -xp
    copy_versions "$node"
    write_plan "$node"
}
