# shellcheck shell=bash
# Redis and its Sentinel. After their first start they rewrite their own configuration files, so a change in the number of nodes is applied
# with redis-cli. Sourced by bootstrap.sh, node.sh and upgrade.sh.

# shellcheck source=/dev/null
. "${BASH_SOURCE[0]%/*}/sentinels.sh"

# Succeeds if Redis' data directory has any file besides redis.conf.
redis_has_run() { [ -n "$(find "$ROOT${SETTINGS[BOLABADEN_STATE]}/redis" -mindepth 1 ! -name redis.conf -print -quit 2>/dev/null)" ]; }

make_redis_files() {
    local state=${SETTINGS[BOLABADEN_STATE]} sentinel=${SETTINGS[BOLABADEN_STATE]}/sentinel/sentinel.conf
    if ! redis_has_run; then
        { fill redis/redis.conf.in && follow_primary; } | put 0600 999:999 "$state/redis/redis.conf"
    fi
    if ! grep -qs '^sentinel myid' "$ROOT$sentinel"; then
        { fill redis/sentinel.conf.in && first_sentinel_password "$ROOT$sentinel"; } | with_sentinel_password | put 0600 999:999 "$sentinel"
    elif [ "$(with_sentinel_password <"$ROOT$sentinel")" != "$(<"$ROOT$sentinel")" ]; then
        with_sentinel_password <"$ROOT$sentinel" | put 0600 999:999 "$sentinel"
    fi
}

# Filters sentinel.conf. A Sentinel at a public address asks for Redis' password, and all Sentinels of its fleet log in with that. A password
# that the owner has set stays.
with_sentinel_password() {
    local text
    text=$(cat)
    if is_public_address "${SETTINGS[NODE_ADDRESS]}" && ! grep -qE '^requirepass |^user default (off|.* [#>])' <<<"$text"; then
        text=$(grep -v '^user default ' <<<"$text")$'\n'"requirepass \"$(redis_password)\""
    fi
    if [ -n "$(public_nodes)" ] && ! grep -q '^sentinel sentinel-pass ' <<<"$text" && ! has_owners_password "$text"; then
        text+=$'\n'"sentinel sentinel-pass \"$(redis_password)\""
    fi
    printf '%s\n' "$text"
}

has_owners_password() { grep '^requirepass ' <<<"$1" | grep -vxF "requirepass \"$(redis_password)\"" >/dev/null; } # TEXT

# A running Sentinel does not read its file again, and would overwrite it.
protect_running_sentinel() {
    if [ -z "$(public_nodes)" ]; then return; fi
    if [ -z "$(redis_cli sentinel 26379 sentinel config get sentinel-pass | sed -n 2p)" ]; then
        redis_sets sentinel 26379 -x sentinel config set sentinel-pass
    fi
    if is_public_address "${SETTINGS[NODE_ADDRESS]}" && redis_cli sentinel 26379 acl getuser default | grep -x nopass >/dev/null; then
        say "the Sentinel asks for Redis' password now, because ${SETTINGS[NODE_ADDRESS]} is a public address"
        redis_sets sentinel 26379 acl setuser default "#$(secret redis_password | tr -d '\n' | sha256sum | cut -c 1-64)"
        redis_sets sentinel 26379 sentinel flushconfig
    fi
}

follow_primary() {
    if [ "${SETTINGS[REDIS_PRIMARY]}" != "${SETTINGS[NODE_ADDRESS]}" ]; then echo "replicaof ${SETTINGS[REDIS_PRIMARY]} 6380"; fi
}

# Logs in with Redis' password, which a Sentinel without a password ignores. With -x as the first word, the password is also the last one.
# REDIS_HOST may name another node's server.
redis_cli() { # SERVICE PORT WORD...
    local password
    password=$(secret redis_password)
    # shellcheck disable=SC2016 # for the shell in the container
    compose exec -T "$1" sh -c 'IFS= read -r REDISCLI_AUTH; export REDISCLI_AUTH; exec redis-cli --no-auth-warning "$@" 2>/dev/null' sh \
        -h "${REDIS_HOST:-${SETTINGS[NODE_ADDRESS]}}" -p "${@:2}" < <(printf '%s\n%s' "$password" "$password")
}

# redis-cli ends with 0 after an error too.
redis_sets() { # SERVICE PORT WORD...
    local answer
    answer=$(redis_cli "$@")
    if [[ $answer == OK* ]]; then return; fi
    echo "$1 answers: ${answer:-nothing}" >&2
    return 1
}

tell_running_redis() {
    protect_running_sentinel
    follow_protected_sentinels
    protect_open_fleet
    follow_number_of_nodes
}

follow_number_of_nodes() {
    local quorum=${SETTINGS[REDIS_QUORUM]} present
    present=$(sentinel_says quorum) || return 0
    if [ -z "$present" ] || [ "$present" = "$quorum" ]; then return; fi
    if [ "$(min_replicas)" = 1 ] && ! await_replica; then
        warn "Redis has no replica yet, so its quorum stays at $present. Run this again when the new node runs"
        # `outrider node sync` sets REPLICA_PATIENCE, and has to fail if no replica came in that time.
        if [ -n "${REPLICA_PATIENCE:-}" ]; then exit 1; fi
        return
    fi
    say "the Sentinel's quorum is $quorum now, of $(node_count) nodes"
    redis_sets redis 6380 config set min-replicas-to-write "$(min_replicas)"
    redis_sets redis 6380 config rewrite
    redis_sets sentinel 26379 sentinel set redis-main quorum "$quorum"
}

sentinel_says() { redis_cli sentinel 26379 sentinel master redis-main | tr -d '\r' | sed -n "/^$1\$/{n;p;}"; } # FIELD

# Waits for a replica, because a primary with min-replicas-to-write refuses writes until it has one. `outrider node add` starts the first
# replica while this runs.
await_replica() {
    local until=$((SECONDS + ${REPLICA_PATIENCE:-0}))
    while [[ ! $(redis_cli redis 6380 info replication) =~ role:slave|state=online ]]; do
        if [ $SECONDS -ge $until ]; then return 1; fi
        sleep 1
    done
}

# The next node can hand its primary over only to a replica that has all writes.
await_replication() {
    local until=$((SECONDS + 120))
    until [[ $(redis_cli redis 6380 info replication) =~ role:master|master_link_status:up ]]; do
        if [ $SECONDS -ge $until ]; then
            warn "Redis has not caught up with its primary after two minutes: sudo outrider status"
            return
        fi
        sleep 1
    done
}

knows_former_address() {
    local address
    for address in $(for kind in replicas sentinels; do redis_cli sentinel 26379 sentinel $kind redis-main; done | tr -d '\r' | sed -n '/^ip$/{n;p;}'); do
        if [[ "${SETTINGS[NODES]} " != *"=$address "* ]]; then return; fi
    done
    return 1
}

# A Sentinel counts a removed node, or a node's former address, until it is reset. It then rediscovers the other nodes through the
# primary, which must be healthy.
forget_removed_sentinels() {
    local others=$(($(node_count) - 1)) until=$((SECONDS + 30))
    if [ "$(sentinel_says num-other-sentinels)" -le $others ] && [ "$(sentinel_says num-slaves)" -le $others ] && ! knows_former_address; then
        return
    fi
    if [ "$(sentinel_says flags)" != master ]; then
        fail "the Sentinel still counts a removed node, and does not reach a primary" "see docs/troubleshooting.md#redis-takes-no-writes, then: sudo outrider node sync"
        return 1
    fi
    say "the Sentinel forgets the removed node"
    redis_cli sentinel 26379 sentinel reset redis-main >/dev/null
    while [ $SECONDS -lt $until ] && [ "$(sentinel_says num-other-sentinels) $(sentinel_says num-slaves)" != "$others $others" ]; do
        sleep 0.5
    done
}

# An older bootstrap.sh wrote a single node's REDIS_QUORUM and REDIS_PRIMARY into node.env. Warns if they do not fit the fleet.
advise_on_redis() {
    local majority=$(($(node_count) / 2 + 1)) primary=${SETTINGS[REDIS_PRIMARY]}
    if [ "${SETTINGS[REDIS_QUORUM]}" -lt "$majority" ]; then
        warn "REDIS_QUORUM ${SETTINGS[REDIS_QUORUM]} is no majority of $(node_count) nodes: sudo sed -i /^REDIS_QUORUM=/d $ENV_FILE, and run this again"
    fi
    if [ "$primary" = "${SETTINGS[NODE_ADDRESS]}" ] && [ "$primary" != "$(first_address)" ] && ! redis_has_run; then
        warn "Redis begins with its primary on this node: REDIS_PRIMARY in $ENV_FILE has to be $primary on the other nodes too"
    fi
}
