# shellcheck shell=bash
# The fleet's members. The registry lists them, and each host's node.env and proxies follow that list. Sourced by node.sh.

outrider() { /usr/local/bin/outrider "$@" </dev/null; }

# NAME=ADDRESS of each node in the registry, separated by blanks.
registry_members() { outrider node list | awk '{ printf "%s%s=%s", (NR > 1 ? " " : ""), $1, $2 }'; }

MEMBERS=''
check_fleet() {
    local etc=${SETTINGS[BOLABADEN_ETC]}
    if ! registry_travels || has_other_distribution; then
        die "this needs a registry that travels between the nodes: see \"A fleet of 0.1.0\" and \"A host by hand\" in docs/install.md"
    fi
    command -v ssh >/dev/null || die "no program ssh: sudo apt install openssh-client"
    outrider status --live &>/dev/null || die "Outrider does not run on this host: sudo $HERE/bootstrap.sh starts it"
    MEMBERS=$(registry_members) || die "the registry has a mistake, see above; correct it first"
    [[ $MEMBERS =~ $(pattern_of NODES) ]] || die "each node in $etc/services.yaml needs an IP address, and there are: $MEMBERS"
    [[ " $MEMBERS " == *" ${SETTINGS[NODE]}=${SETTINGS[NODE_ADDRESS]} "* ]] ||
        die "$etc/services.yaml does not name this node, expected ${SETTINGS[NODE]} at ${SETTINGS[NODE_ADDRESS]} under nodes"
}

# Succeeds if this node sees the peer NAME as up. Returns 2 if this node's own Outrider does not answer.
is_heard() { # NAME
    local said exit=0
    said=$(outrider peers) || exit=$?
    if [ $exit -gt 1 ]; then return 2; fi
    awk -v name="$1" '$1 == name && $2 == "up" { up = 1 } END { exit !up }' <<<"$said"
}

# Prints all members except the named ones, one NAME=ADDRESS a line.
members_but() { # NAME...
    local member
    for member in $MEMBERS; do
        if [[ " $* " != *" ${member%%=*} "* ]]; then echo "$member"; fi
    done
}

# Runs bootstrap.sh with the registry's nodes, which updates node.env and the proxies. The changed registry may not have arrived yet, so
# this first waits until it has a node (AWAITED is +NAME) or lacks it (-NAME). With SENTINELS=yes only the Sentinel is updated.
sync_here() { # AWAITED SENTINELS
    local until=$((SECONDS + 30)) members sign
    while members=$(registry_members); do
        sign=-
        if [[ " $members" == *" ${1:1}="* ]]; then sign=+; fi
        if [ -z "$1" ] || [ "${1:0:1}" = $sign ]; then break; fi
        [ $SECONDS -lt $until ] || die "the changed registry does not arrive at ${SETTINGS[NODE]}: sudo outrider status says why"
        sleep 0.5
    done
    [ -n "$members" ] || die "the registry has a mistake, see above; correct it first"
    if [ "$2" = no ]; then REPLICA_PATIENCE=120 "$HERE/bootstrap.sh" --no-input --nodes "$members"; fi
    SETTINGS[NODES]=$members
    if has_profile redis && { [ "$2" = yes ] || [ -z "$1" ]; }; then forget_removed_sentinels; fi
}

# Runs `outrider node sync` with these options on that member, and saves the output in $WORK/sync-NAME.
sync_on() { # NAME=ADDRESS OPTION...
    if [ "${1%%=*}" = "${SETTINGS[NODE]}" ]; then
        "$HERE/node.sh" sync "${@:2}"
    else
        on "$(target_of "$1")" /usr/local/bin/outrider node sync "${@:2}"
    fi &>"$WORK/sync-${1%%=*}" </dev/null
}

declare -A SYNCS=()
begin_syncs() { # AWAITED NAME=ADDRESS...
    local member
    for member in "${@:2}"; do
        sync_on "$member" --await "$1" &
        SYNCS[${member%%=*}]=$!
    done
}

await_syncs() { # WHAT THEY THEN DO
    local name
    for name in $(printf '%s\n' "${!SYNCS[@]}" | sort); do
        if wait "${SYNCS[$name]}"; then ok "$name $1"; else sync_failed "$name"; fi
    done
    SYNCS=()
}

sync_failed() { # NAME
    tail -n 4 "$WORK/sync-$1" | sed 's/^/    /' >&2
    fail "the proxies of $1 do not know of the change, see above" "run this again, or on $1: sudo outrider node sync"
}
