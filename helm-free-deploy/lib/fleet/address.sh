# shellcheck shell=bash disable=SC2034 # options.sh reads GIVEN
# `outrider node address`. While the host has both addresses, no request is lost: the nodes trust the new address before this node sends
# from it, and go on trusting the former one until it no longer does. Sourced by node.sh.

# An interrupted run, or the owner, may have changed some of the files already.
former_address() { # NEW
    local address
    for address in "$(address_of "${SETTINGS[NODE]}")" "${SETTINGS[NODE_ADDRESS]}" "$(sed -n 's/^NODE_ADDRESS=//p' "$COMPOSE_ENV")"; do
        if [ -n "$address" ] && [ "$address" != "$1" ]; then break; fi
    done
    echo "${address:-$1}"
}

check_new_address() { # FORMER NEW
    local member
    [[ $2 =~ $(pattern_of NODE_ADDRESS) ]] || die "'$2' is no IP address, expected 10.8.0.12 or the like"
    check_family "$1" "$2"
    for member in $(members_but "${SETTINGS[NODE]}"); do
        [ "${member#*=}" != "$2" ] || die "nothing was changed: $2 is the address of ${member%%=*}"
    done
    has_address "$2" || die "nothing was changed: this host does not have $2. Give it that address first, beside $1 if you can"
    if is_public_address "$2"; then warn "$2 is a public address: see docs/reference/installer.md#a-public-address"; fi
}

# The nodes look for a backend of this node at the node's address.
check_published_ports() { # FORMER NEW
    local containers name ports port
    containers=$(docker ps --format '{{.Names}} {{.Ports}}')
    while read -r name ports; do
        for port in ${ports//,/}; do
            if [[ $port != "$(before_port "$1"):"* || $ports == *"$(before_port "$2"):${port##*:}"* ]]; then continue; fi
            if [ "$ANYWAY" = yes ] || ! has_address "$1"; then
                warn "$name publishes ${port%%-*}, which the nodes no longer use: publish that port at $2"
            else
                fail "$name publishes ${port%%-*}, which the nodes would no longer use" "publish that port at $2 too, or give --anyway"
            fi
        done
    done <<<"$containers"
}

check_links() { # FORMER NEW NAME=ADDRESS...
    local member needed closed
    for member in "${@:3}"; do
        closed=$(unreachable_from "$(target_of "$member")" "$2" | sed -n '/^443 /p')
        needed=no
        if [ -n "$closed" ] && [[ $(unreachable_from "$(target_of "$member")" "$1") != *'443 '* ]]; then needed=yes; fi
        judge_link "${member%%=*}" "${SETTINGS[NODE]}" "$2" $needed "$closed"
    done
}

# A host with two addresses in one network sends from the older one. The new routes end with the next boot, or with the new address.
send_from() { # ADDRESS
    local member route path
    for member in $(members_but "${SETTINGS[NODE]}"); do
        route=$(ip -o route get "${member#*=}")
        if [[ $route == *" src $1 "* ]]; then continue; fi
        read -r -a path <<<"$(grep -oE ' (via|dev|table) [^ ]+' <<<"$route" | tr -d '\n')"
        ip route replace "${member#*=}" "${path[@]}" src "$1"
    done
}

# Prints the address of Redis' primary, once the Sentinel of that member no longer names this node.
primary_elsewhere() { # FORMER NAME=ADDRESS
    local until=$((SECONDS + 30)) primary
    while [ $SECONDS -lt $until ]; do
        primary=$(REDIS_HOST=${2#*=} sentinel_says ip)
        if [ -n "$primary" ] && [ "$primary" != "$1" ]; then echo "$primary" && return; fi
        sleep 1
    done
    return 1
}

# The backend that this run has drained; empty otherwise.
DRAINED=''

# Redis restarts at the new address, so its primary first moves to another node.
move_redis() { # FORMER NEW [NAME=ADDRESS OF ANOTHER NODE]
    local state=${SETTINGS[BOLABADEN_STATE]} primary=$2
    docker start bolabaden-redis-1 bolabaden-sentinel-1 >/dev/null
    if ! grep -qwF -- "$2" <(grep '^bind ' "$state/redis/redis.conf"); then
        if [ $# -gt 2 ] && has_address "$1"; then
            DRAINED=redis-main/${SETTINGS[NODE]}:6380
            outrider drain "$DRAINED" --for 10m --reason "outrider node address" --move-primary
        fi
        if [ $# -gt 2 ] && ! primary=$(primary_elsewhere "$1" "$3"); then
            die "the Sentinel of ${3%%=*} names no primary but $1. Choose another one, as" \
                "docs/troubleshooting.md#only-one-node-is-left says, and run this again"
        fi
        docker stop bolabaden-sentinel-1 bolabaden-redis-1 >/dev/null
        readdress_redis "$state" "$1" "$2" "$primary"
    fi
    # The variable goes before .env, which still has the former address for the health checks.
    NODE_ADDRESS=$2 compose up -d --no-deps redis sentinel
}

move_outrider() { # FORMER NEW
    readdress_yaml "${SETTINGS[BOLABADEN_ETC]}/watcher.yaml" "$1" "$2"
    follow_address "$1" "$2"
    follow_target "${SETTINGS[NODE]}" "$1" "$2"
    GIVEN[NODE_ADDRESS]=$2 GIVEN[NODES]=$(with_address "$MEMBERS" "${SETTINGS[NODE]}" "$2")
    WRITE=yes make_node_env
    SETTINGS[NODE_ADDRESS]=$2
    docker restart bolabaden-outrider-1 >/dev/null
    await_outrider
}

await_outrider() {
    local until=$((SECONDS + 60))
    until outrider status --live &>/dev/null; do
        if [ $SECONDS -ge $until ]; then step_failed "Outrider does not start" "see why: docker logs --tail 20 bolabaden-outrider-1; then run this again"; fi
        sleep 0.5
    done
}

# Another node makes the edit, because the nodes may no longer reach this one at the address that they know.
announce_address() { # NEW [NAME=ADDRESS OF ANOTHER NODE]
    if [ $# -gt 1 ]; then
        on "$(target_of "$2")" /usr/local/bin/outrider node enter "${SETTINGS[NODE]}" "$1" --move </dev/null
    else
        outrider node enter "${SETTINGS[NODE]}" "$1" --move
    fi
}

say_how_to_move() { # FORMER NEW
    say "$(if [ "$DRY" = yes ]; then echo would; else echo will; fi) move ${SETTINGS[NODE]} from $1 to $2:"
    step "have the nodes trust both addresses, and send to them from $2"
    if has_profile redis; then step "move Redis' primary if it is here, and restart Redis at $2"; fi
    step "write $2 into watcher.yaml, node.env and services.yaml, and restart Outrider"
    step "end the nodes' trust in $1"
    if [ "$1" != "$2" ]; then say_traefik_restarts "$2" "$1"; fi
}

address_node() { # ADDRESS
    local new=${1,,} former self others=() trusting
    self=${SETTINGS[NODE]}=$new
    former=$(former_address "$new")
    check_new_address "$former" "$new"
    if [ "$former" != "$new" ]; then check_published_ports "$former" "$new"; fi
    reach_living_members "${SETTINGS[NODE]}"
    others=("${LIVING[@]}")
    if [ "$(node_count)" -gt 1 ] && [ ${#others[@]} -eq 0 ]; then
        fail "ssh cannot connect to any other node" "see that root can log in to them from this host; in WireGuard's files they need $new first"
    fi
    check_links "$former" "$new" "${others[@]}"
    end_if_failed
    say_how_to_move "$former" "$new"
    if [ "$DRY" = yes ]; then return; fi

    if [ "$former" != "$new" ]; then
        trusting=("${others[@]}")
        if [ "${SETTINGS[NODE_ADDRESS]}" = "$former" ] && has_address "$former"; then trusting+=("$self"); fi
        if [ "$(address_of "${SETTINGS[NODE]}")" = "$former" ]; then begin_syncs "--trust=$new" "${trusting[@]}"; fi
        await_syncs "$(trusts_or_knows) $new"
        [ "$FAILED" -eq 0 ] || exit 1
        must "this host cannot send from $new" send_from "$new"
        if has_profile redis; then must "Redis cannot be moved" move_redis "$former" "$new" "${others[@]:0:1}"; fi
        must "Outrider cannot be moved" move_outrider "$former" "$new"
        must "services.yaml cannot be changed" announce_address "$new" "${others[@]:0:1}"
    fi
    begin_syncs "--await=+$self" "${others[@]}" "$self"
    await_syncs "has ${SETTINGS[NODE]} at $new"
    if has_profile redis; then sync_sentinels "+$self" "${others[@]}" "$self"; fi
    if [ -n "$DRAINED" ]; then must "the drain of $DRAINED does not end" outrider undrain "$DRAINED"; fi
    [ "$FAILED" -eq 0 ] || exit 1
    say "${SETTINGS[NODE]} is at $new"
    if [ "$former" != "$new" ] && has_address "$former"; then say "take $former off this host before its next boot"; fi
    pass_on_traefik_reports "${others[@]}" "$self"
}
