# shellcheck shell=bash
# `outrider node add`. Each step does only what is not done yet. Sourced by node.sh.

# The keys of node.env that a new node takes from this one.
INHERITED=(DOMAIN ACME_EMAIL ACME_CA OUTRIDER_BUILD OUTRIDER_IMAGE LOKI_URL TRAEFIK_READ_TIMEOUT CERTIFICATES DISCOVERY REGISTRY DNS)
REMOTE_BUNDLE=/var/lib/bolabaden/bundle
declare -A HOST=() NEW=()

# Runs on the host, and prints KEY=value.
describe_host() { # ADDRESS OF A NODE, FORMAT OF A BUILD
    echo "user=$(id -u)"
    echo "name=$(hostname -f 2>/dev/null || hostname)"
    echo "processor=$(uname -m)"
    echo "address=$(ip -o route get "$1" 2>/dev/null | sed -n 's/.* src \([^ ]*\).*/\1/p')"
    if [ -s /etc/bolabaden/secrets/peers_token ]; then echo "token=$(head -n 1 /etc/bolabaden/secrets/peers_token | tr -d '\n' | sha256sum)"; fi
    sed -En 's/^ *(NODE|NODE_ADDRESS|PROFILES)="?([^"]*)"?.*/\1=\2/p' /etc/bolabaden/node.env 2>/dev/null || true
    echo "build=$(docker inspect -f "$2" bolabaden-outrider-1 2>/dev/null)"
}

meet_host() { # TARGET
    local line facts
    [[ $1 =~ ^([A-Za-z0-9._-]+@)?[A-Za-z0-9][A-Za-z0-9.:_-]*$ ]] || die "'$1' is no host, expected root@10.8.0.2 or the like"
    if ! connect "$1"; then
        fail "ssh does not get to $1: $(why_no_connection)" "see that 'sudo ssh $1 true' works, for example by: sudo ssh-copy-id $1"
        exit 1
    fi
    if ! facts=$(call_on "$1" describe_host "${SETTINGS[NODE_ADDRESS]}" "$BUILD_FORMAT" </dev/null) || [[ $facts != *user=0* ]]; then
        fail "$1 does not run bash as root" "name root@HOST, or USER@HOST of a user who may use sudo without a password"
        exit 1
    fi
    while IFS= read -r line; do
        if [[ $line == ?*=* ]]; then HOST[${line%%=*}]=${line#*=}; fi
    done <<<"$facts"
    if [ -n "${HOST[token]:-}" ] && [ "${HOST[token]}" != "$(secret peers_token | tr -d '\n' | sha256sum)" ]; then
        die "$1 is a node of another fleet. To make it one of this fleet, first run there: sudo outrider uninstall"
    fi
}

# Decides the new node's settings. An option wins over the host's node.env, which wins over the values detected on the host.
settle_new_node() { # TARGET
    local key member
    NEW[NODE]=$(node_name "${HOST[name]}") NEW[NODE_ADDRESS]=${HOST[address]} NEW[PROFILES]=$(words "${SETTINGS[PROFILES]/observability/}")
    for key in NODE NODE_ADDRESS PROFILES; do NEW[$key]=${HOST[$key]:-${NEW[$key]}}; done
    for key in "${!WISHED[@]}"; do NEW[$key]=${WISHED[$key]}; done
    NEW[NODE]=${NEW[NODE],,}
    [ -n "${NEW[NODE_ADDRESS]}" ] || die "$1 has no route to ${SETTINGS[NODE_ADDRESS]}: join it to the private network first, see docs/private-network.md"
    for key in "${!NEW[@]}"; do
        [[ ${NEW[$key]} =~ $(pattern_of "$key") ]] || die "$(option_of "$key") is '${NEW[$key]}', which is not $(explain "$key")"
    done
    if [ "$(grep -c redis <<<"${NEW[PROFILES]}")" != "$(grep -c redis <<<"${SETTINGS[PROFILES]}")" ]; then
        die "$1 would have the profiles '${NEW[PROFILES]}', and this node has '${SETTINGS[PROFILES]}': give redis to all nodes or to none"
    fi
    [ "${NEW[NODE_ADDRESS]}" != "${SETTINGS[NODE_ADDRESS]}" ] || die "$1 has this node's own address, expected another host"
    for member in $MEMBERS; do
        if [ "$member" = "${NEW[NODE]}=${NEW[NODE_ADDRESS]}" ]; then continue; fi
        if [ "${member%%=*}" = "${NEW[NODE]}" ] || [ "${member#*=}" = "${NEW[NODE_ADDRESS]}" ]; then
            die "$1 would be ${NEW[NODE]} at ${NEW[NODE_ADDRESS]}, but the fleet has ${member/=/ at }. Give another --name or --address," \
                "or first: sudo outrider node remove ${member%%=*}"
        fi
    done
    NEW[NODES]=$(words "$(members_but "${NEW[NODE]}") ${NEW[NODE]}=${NEW[NODE_ADDRESS]}")
    if [[ " $MEMBERS" == *" ${NEW[NODE]}="* ]]; then NEW[NODES]=$MEMBERS; fi
    if [ -z "${HOST[NODE]:-}" ]; then inherit; elif is_published; then NEW[OUTRIDER_IMAGE]=${SETTINGS[OUTRIDER_IMAGE]}; fi
}

inherit() {
    local key
    for key in "${INHERITED[@]}"; do NEW[$key]=${SETTINGS[$key]}; done
    if has_profile redis && [[ ${NEW[PROFILES]} == *redis* ]]; then
        NEW[REDIS_PRIMARY]=$(sentinel_says ip) || die "this node's Sentinel does not say which Redis is the primary: sudo outrider status"
    fi
    if ! keeps_record && watcher_has '^dns:'; then
        warn "${NEW[NODE]} gets no DNS record: copy dns: of this node's watcher.yaml to it, with its own address"
    fi
}

# The new node's settings as options of bootstrap.sh.
NEW_OPTIONS=()
make_new_options() {
    local key
    for key in "${!NEW[@]}"; do NEW_OPTIONS+=(--set "$key=${NEW[$key]}"); done
}

check_new_host() { # TARGET
    local member
    pack_bundle
    # DNS=none, because the check would demand Cloudflare's token, which is copied only later.
    call_on "$1" check_from_bundle "${NEW_OPTIONS[@]}" --set DNS=none <"$WORK/bundle.tgz" 2>&1 | said_by "${NEW[NODE]}" || exit 1
    for member in $(members_but "${SETTINGS[NODE]}" "${NEW[NODE]}"); do
        reach "$member" || warn "ssh does not get to ${member%%=*}: $(why_no_connection)"
    done
    check_network "$1" "${NEW[NODE]}" "${NEW[NODE_ADDRESS]}"
    if [ "$FAILED" -gt 0 ]; then
        say "nothing was changed: mend what FAILED, and run this again"
        exit 1
    fi
}

said_by() { sed -u "s/^\(bootstrap\|upgrade\|uninstall\):/$1:/"; } # NAME

say_how_to_add() { # IMAGE...
    say "$(if [ "$DRY" = yes ]; then echo would; else echo will; fi) make it the node ${NEW[NODE]} at ${NEW[NODE_ADDRESS]}, with the profiles ${NEW[PROFILES]}:"
    step "copy these scripts to $REMOTE_BUNDLE there"
    if [ $# -gt 0 ]; then step "bring the images $*"; fi
    if [ "${HOST[processor]}" != "$(uname -m)" ]; then step "its processor is ${HOST[processor]}: there, $(how_to_get_image)"; fi
    step "write it into the registry, and bring it the registry and the fleet's secrets"
    step "start it$(if [ "${NEW[DNS]:-}" = cloudflare ]; then echo ", with its DNS record"; fi)"
    step "$(if is_beside; then echo "make it known"; else echo "have Traefik trust it"; fi) on $(words "$(members_but "${NEW[NODE]}" | sed 's/=.*//')")"
}

# A node that serves an older version is drained for its upgrade. One that is new, or half set up, has nothing to drain.
start_new_node() { # TARGET
    local bundle=$REMOTE_BUNDLE/helm-free-deploy options=()
    if [ -n "${HOST[build]}" ] && [ "${HOST[build]}" != "$(property "$(own_image)" "$BUILD_FORMAT")" ]; then
        if is_published; then options=(--image "${SETTINGS[OUTRIDER_IMAGE]}"); fi
        if [ "$ANYWAY" = yes ]; then options+=(--anyway); fi
        on "$1" bash "$bundle/upgrade.sh" "${options[@]}" || return
    fi
    on "$1" bash "$bundle/bootstrap.sh" --no-input "${NEW_OPTIONS[@]}"
} </dev/null

await_peer() { # NAME
    local until=$((SECONDS + 30))
    while [ $SECONDS -lt $until ]; do
        if is_heard "$1"; then return; fi
        sleep 0.5
    done
    fail "${SETTINGS[NODE]} does not hear $1" "sudo outrider peers says why; then run this again"
}

add_node() { # TARGET
    local images=() others=() redis=() member
    meet_host "$1"
    settle_new_node "$1"
    make_new_options
    check_new_host "$1"
    if [ "${HOST[processor]}" = "$(uname -m)" ]; then readarray -t images < <(images_to_bring "$1" "${NEW[PROFILES]}"); fi
    say_how_to_add "${images[@]}"
    if [ "$DRY" = yes ]; then return; fi

    note_target "${NEW[NODE]}" "$1"
    call_on "$1" unpack_bundle $REMOTE_BUNDLE <"$WORK/bundle.tgz" || step_failed "the scripts cannot be copied"
    if [ ${#images[@]} -gt 0 ]; then bring_images "$1" "${images[@]}" || step_failed "the images cannot be brought along"; fi
    if [[ ${NEW[PROFILES]} == *redis* ]]; then redis=(--redis); fi
    outrider node enter "${NEW[NODE]}" "${NEW[NODE_ADDRESS]}" "${redis[@]}" || step_failed "the registry cannot be changed"
    bring_settings "$1" || step_failed "the secrets and the registry cannot be copied"
    readarray -t others < <(members_but "${NEW[NODE]}")
    begin_syncs "+${NEW[NODE]}" "${others[@]}"
    start_new_node "$1" &>"$WORK/start" || { tail -n 20 "$WORK/start" | said_by "${NEW[NODE]}" >&2 && fail "${NEW[NODE]} does not start, see above" "mend that, and run this again; with --anyway if it cannot be taken out for an upgrade"; }
    await_syncs "$(if is_beside; then echo knows; else echo trusts; fi) ${NEW[NODE]}"
    if [ "$FAILED" -eq 0 ]; then await_peer "${NEW[NODE]}"; fi
    [ "$FAILED" -eq 0 ] || exit 1
    end_removal_drain "${NEW[NODE]}"
    say "${NEW[NODE]} is a node, one of $(wc -w <<<"${NEW[NODES]}")"
    if [ "${NEW[DNS]:-}" = none ]; then say "visitors come to it once ${SETTINGS[DOMAIN]} and *.${SETTINGS[DOMAIN]} have its public address in DNS"; fi
    for member in "${others[@]}"; do pass_on_traefik_report "${member%%=*}" "$WORK/sync-${member%%=*}"; done
    pass_on_traefik_report "${NEW[NODE]}" "$WORK/start"
}

step_failed() { # WHAT
    fail "$1, see above" "run this again; it finishes what it began"
    exit 1
}
