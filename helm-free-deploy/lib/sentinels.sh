# shellcheck shell=bash
# Whether the fleet's Sentinels ask for Redis' password. One that has none, as from an old backup, cannot log in to a Sentinel that asks,
# and would lose its vote. So a node that joins does as the others do, until all of them answer. Sourced by redis.sh.

# Sends the commands, each of which must have an answer of one line, and prints the last answer. It needs no container.
sentinel_answer() { # ADDRESS COMMAND...
    # shellcheck disable=SC2016 # for the inner shell
    printf '%s\r\n' "${@:2}" | timeout 5 bash -c 'exec 3<>"/dev/tcp/$0/26379" && cat >&3 && head -n "$1" <&3' "$1" $(($# - 1)) 2>/dev/null |
        tr -d '\r' | sed -n "$(($# - 1))p" || true
}

sentinel_takes() { # ADDRESS COMMAND
    [ "$(sentinel_answer "$1" "AUTH \"$(redis_password)\"" "$2")" = +OK ]
}

# Prints open, protected (by Redis' password), other (by the owner's) or silent.
sentinel_state() { # ADDRESS
    case $(sentinel_answer "$1" PING) in
        +PONG) echo open ;;
        -NOAUTH*) if [ "$(sentinel_answer "$1" "AUTH \"$(redis_password)\"")" = +OK ]; then echo protected; else echo other; fi ;;
        *) echo silent ;;
    esac
}

# Prints protected if all other nodes' Sentinels that answer are, silent if none answers, and else the first other state. A Sentinel at a
# public address is protected in any fleet, and is not asked.
state_of_other_sentinels() {
    local node state all=silent
    for node in ${SETTINGS[NODES]}; do
        if [ "${node#*=}" = "${SETTINGS[NODE_ADDRESS]}" ] || is_public_address "${node#*=}"; then continue; fi
        state=$(sentinel_state "${node#*=}")
        if [ "$state" != silent ]; then all=$state; fi
        if [[ $state == @(open|other) ]]; then break; fi
    done
    echo "$all"
}

# Prints the password's line for a Sentinel that has never run. The first choice stays. With --root no other node is asked.
first_sentinel_password() { # FILE
    local others=protected key=requirepass
    if [ -e "$1" ]; then
        key=$(grep -soE -m 1 '^(requirepass|sentinel sentinel-pass)' "$1") || return 0
    elif [ -z "$ROOT" ] && writing && ! is_public_address "${SETTINGS[NODE_ADDRESS]}"; then
        others=$(state_of_other_sentinels)
    fi
    if [[ $others == @(open|other) ]]; then return; fi
    if [ "$others" = silent ] && ! makes_shared_secrets; then
        # A Sentinel that logs in, and asks for no login, fits into both kinds of fleet.
        key='sentinel sentinel-pass'
        warn "no other Sentinel answers at a private address, so this one gets no password yet. Once all run: sudo $BUNDLE/bootstrap.sh"
    fi
    echo "$key \"$(redis_password)\""
}

give_sentinel_login() { sentinel_takes "$1" "SENTINEL CONFIG SET sentinel-pass \"$(redis_password)\""; } # ADDRESS

# Connections that are open stay logged in.
demand_sentinel_login() { # ADDRESS
    sentinel_takes "$1" "ACL SETUSER default \">$(redis_password)\"" && sentinel_takes "$1" 'SENTINEL FLUSHCONFIG'
}

# A node may come from a backup that is older than the Sentinels' password.
follow_protected_sentinels() {
    local own=${SETTINGS[NODE_ADDRESS]}
    if [ "$(sentinel_state "$own")" != open ] || [ "$(state_of_other_sentinels)" != protected ]; then return; fi
    say "the Sentinel asks for Redis' password now, as those of the other nodes do"
    give_sentinel_login "$own" && demand_sentinel_login "$own"
}

# Has all Sentinels ask for the password, if each of them answers and none has a password of the owner's. It restarts nothing. All can log
# in before the first one asks, so that they can elect a primary at every moment.
protect_sentinels() {
    local node change states=''
    for node in ${SETTINGS[NODES]}; do states+=" $(sentinel_state "${node#*=}")"; done
    if [[ $states != *open* || $states == *other* ]]; then return; fi
    if [[ $states == *silent* ]]; then
        warn "the Sentinels get no password yet, because one of them does not answer. Once all run: sudo $BUNDLE/bootstrap.sh"
        return
    fi
    say "all Sentinels ask for Redis' password now"
    for change in give_sentinel_login demand_sentinel_login; do
        for node in ${SETTINGS[NODES]}; do "$change" "${node#*=}" || return; done
    done
}

protect_open_fleet() {
    if [ "$(sentinel_state "${SETTINGS[NODE_ADDRESS]}")" = open ] || [ "$(state_of_other_sentinels)" = open ]; then protect_sentinels; fi
}
