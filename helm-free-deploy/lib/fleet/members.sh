# shellcheck shell=bash
# The fleet's members. The registry lists them, and each host's node.env and proxies follow that list. Sourced by node.sh and
# upgrade.sh.

outrider() { /usr/local/bin/outrider "$@" </dev/null; }

# NAME=ADDRESS of each node in the registry, separated by blanks.
registry_members() { outrider node list | awk '{ printf "%s%s=%s", (NR > 1 ? " " : ""), $1, $2 }'; }

# Locks the directory itself, so that no lock file is left behind. ssh's connections must not inherit this descriptor.
lock_fleet() {
    exec 9<"${SETTINGS[BOLABADEN_ETC]}"
    flock -n 9 || die "another command that changes the fleet runs on this host; wait for its end"
}

MEMBERS=''
check_fleet() {
    if ! registry_travels || has_other_distribution; then
        die "this needs a services.yaml that the nodes share: see docs/reference/installer.md#a-host-by-hand"
    fi
    command -v ssh >/dev/null || die "no program ssh: sudo apt install openssh-client"
    outrider status --live &>/dev/null || die "Outrider does not run on this host: sudo $BUNDLE/bootstrap.sh starts it"
    MEMBERS=$(registry_members) || die "services.yaml has an error, see above; correct it first"
    [[ $MEMBERS =~ $(pattern_of NODES) ]] || die "each node in $(registry_file) needs an IP address, and there are: $MEMBERS"
    is_member "${SETTINGS[NODE]}" || die "$(registry_file) does not name this node, expected ${SETTINGS[NODE]} at ${SETTINGS[NODE_ADDRESS]} under nodes"
}

registry_file() { echo "${SETTINGS[BOLABADEN_ETC]}/services.yaml"; }

check_own_entry() {
    local address
    address=$(address_of "${SETTINGS[NODE]}")
    [ "${address:-${SETTINGS[NODE_ADDRESS]}}" = "${SETTINGS[NODE_ADDRESS]}" ] ||
        die "$(registry_file) has this node at $address, and node.env at ${SETTINGS[NODE_ADDRESS]}: sudo outrider node address ADDRESS fixes both"
}

is_member() { [[ " $MEMBERS" == *" $1="* ]]; } # NAME

address_of() { # NAME
    local member
    for member in $MEMBERS; do
        if [ "${member%%=*}" = "$1" ]; then echo "${member#*=}"; fi
    done
}

# What this node's Outrider has said of the node that it was last asked about.
NODE_STATE=''
ask_about() { NODE_STATE=$(outrider node state "$1") || die "run this again when this node's Outrider answers"; } # NAME
is_heard() { grep -qx HEARD=yes <<<"$NODE_STATE"; }
is_drained_for() { grep -qxF "DRAINED=$1" <<<"$NODE_STATE"; } # REASON

# Connects to the members but this node and that one.
reach_members() { # NAME
    local member
    for member in $(members_but "${SETTINGS[NODE]}" "$1"); do
        reach "$member" || warn "ssh cannot connect to ${member%%=*}: $(why_no_connection)"
    done
}

# Sets LIVING to the members but that one, as far as they can take a change of its address. A member that is dead is left out.
LIVING=()
reach_living_members() { # NAME
    local member
    for member in $(members_but "$1"); do
        if [ "${member%%=*}" = "${SETTINGS[NODE]}" ]; then
            LIVING+=("$member")
        elif reach "$member"; then
            LIVING+=("$member")
            on "$(target_of "$member")" test -e "$BUNDLE/lib/moving.sh" </dev/null ||
                fail "${member%%=*} has scripts that cannot follow a new address" "sudo outrider upgrade"
        elif ask_about "${member%%=*}" && is_heard; then
            fail "ssh cannot connect to ${member%%=*}: $(why_no_connection)" "see that 'sudo ssh $(target_of "$member") true' works"
        else
            warn "${member%%=*} does not answer. When it is back, run there: sudo outrider node sync"
        fi
    done
}

# Prints all members except the named ones, one NAME=ADDRESS a line.
members_but() { # NAME...
    local member
    for member in $MEMBERS; do
        if [[ " $* " != *" ${member%%=*} "* ]]; then echo "$member"; fi
    done
}

# Succeeds if the registry has a node (+NAME), has it at an address (+NAME=ADDRESS), or lacks it (-NAME).
has_arrived() { # AWAITED
    case $1 in
        +*=*) [[ " $MEMBERS " == *" ${1:1} "* ]] ;;
        +*) is_member "${1:1}" ;;
        -*) ! is_member "${1:1}" ;;
    esac
}

# Runs bootstrap.sh with the registry's nodes, which updates node.env and the proxies. The changed registry may not have arrived yet, so
# this first waits for that. With SENTINELS=yes only the Sentinel is updated.
sync_here() { # AWAITED SENTINELS ALSO TRUSTED ADDRESS
    local until=$((SECONDS + 30))
    [[ -z $3 || $3 =~ $(pattern_of NODE_ADDRESS) ]] || die "--trust is '$3', expected an IP address"
    while true; do
        MEMBERS=$(registry_members) || die "services.yaml has an error, see above; correct it first"
        if has_arrived "$1"; then break; fi
        [ $SECONDS -lt $until ] || die "the changed services.yaml does not arrive at ${SETTINGS[NODE]}: sudo outrider status says why"
        sleep 0.5
    done
    check_own_entry
    if [ "$2" = no ]; then
        follow_moved_members
        ALSO_TRUSTED=$3 REPLICA_PATIENCE=120 "$HERE/bootstrap.sh" --no-input --nodes "$MEMBERS" "${FOLLOWING[@]}"
    fi
    SETTINGS[NODES]=$MEMBERS
    if has_profile redis && { [ "$2" = yes ] || [ -z "$1$3" ]; }; then forget_removed_sentinels; fi
}

# Sets FOLLOWING to the options of bootstrap.sh for the settings that name a member's former address.
FOLLOWING=()
follow_moved_members() {
    local node address key
    for node in ${SETTINGS[NODES]}; do
        address=$(address_of "${node%%=*}")
        if [ -z "$address" ] || [ "$address" = "${node#*=}" ]; then continue; fi
        follow_address "${node#*=}" "$address"
        follow_target "${node%%=*}" "${node#*=}" "$address"
    done
    for key in "${!GIVEN[@]}"; do FOLLOWING+=(--set "$key=${GIVEN[$key]}"); done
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
begin_syncs() { # OPTION NAME=ADDRESS...
    local member
    for member in "${@:2}"; do
        # A sync outlives Ctrl-C, and must not keep the lock from the next command. bootstrap.sh has a lock of its own.
        (exec 9<&- && sync_on "$member" "$1") &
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

# Prints traefik.yml. Fails if it was edited since bootstrap.sh last ran, so that Traefik has not loaded it.
loaded_traefik_settings() { # STATE [ETC]
    local file=${2:-$(installed_etc)}/traefik/traefik.yml
    sha256sum <"$file" | cmp -s - "$1/made/traefik.yml.sha256" && cat "$file"
}

# Succeeds if that member's Traefik has to restart for these changes of the nodes' addresses. One that cannot be asked is taken to.
must_restart_traefik() { # NAME=ADDRESS ADDED REMOVED
    local file
    if [ "${1%%=*}" = "${SETTINGS[NODE]}" ]; then
        file=$(loaded_traefik_settings "${SETTINGS[BOLABADEN_STATE]}" "${SETTINGS[BOLABADEN_ETC]}")
    else
        [ -n "${REACHED[${1%%=*}]:-}" ] && file=$(call_on "$(target_of "$1")" loaded_traefik_settings "${SETTINGS[BOLABADEN_STATE]}" </dev/null)
    fi 2>/dev/null || return 0
    [ "$(outrider_alone node restarts --added="$2" --removed="$3" <<<"$file" 2>/dev/null)" != no ]
}

# Traefik reads the addresses that it trusts only at its start.
say_traefik_restarts() { # ADDED REMOVED [NAME OF A NODE TO LEAVE OUT]
    local member names=()
    if is_beside; then return; fi
    for member in $(members_but "${@:3}"); do
        if must_restart_traefik "$member" "$1" "$2"; then names+=("${member%%=*}"); fi
    done
    if [ ${#names[@]} -gt 0 ]; then step "restart Traefik for that on ${names[*]}: $(traefik_restart_cost)"; fi
}

trusts_or_knows() { if is_beside; then echo knows; else echo trusts; fi; }

# Resets one Sentinel at a time, so that the others can still elect a primary.
sync_sentinels() { # AWAITED NAME=ADDRESS...
    local member
    for member in "${@:2}"; do
        if [ "$FAILED" -eq 0 ]; then sync_on "$member" --await "$1" --sentinel || sync_failed "${member%%=*}"; fi
    done
}

pass_on_traefik_reports() { # NAME=ADDRESS...
    local member
    for member in "$@"; do pass_on_traefik_report "${member%%=*}" "$WORK/sync-${member%%=*}"; done
}

sync_failed() { # NAME
    tail -n 4 "$WORK/sync-$1" | sed 's/^/    /' >&2
    fail "the proxies of $1 do not know of the change, see above" "run this again, or on $1: sudo outrider node sync"
}
