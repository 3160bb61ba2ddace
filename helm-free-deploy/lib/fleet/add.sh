# shellcheck shell=bash
# `outrider node add`. Each step does only what is not done yet. Sourced by node.sh.

# The keys of node.env that a new node takes from this one.
INHERITED=(DOMAIN ACME_EMAIL ACME_CA OUTRIDER_BUILD OUTRIDER_IMAGE LOKI_URL TRAEFIK_READ_TIMEOUT CERTIFICATES DISCOVERY REGISTRY DNS
    ENTRY_POINTS ADDRESS_GUARD)
declare -A NEW=()

# Decides the new node's settings. An option wins over the host's node.env, which wins over the values detected on the host.
settle_new_node() { # TARGET
    local key member
    NEW[NODE]=$(node_name "${HOST[name]}") NEW[NODE_ADDRESS]=${HOST[address]} NEW[PROFILES]=${SETTINGS[PROFILES]/observability/logs}
    for key in NODE NODE_ADDRESS PROFILES; do NEW[$key]=${HOST[$key]:-${NEW[$key]}}; done
    for key in "${!WISHED[@]}"; do NEW[$key]=${WISHED[$key]}; done
    NEW[NODE]=${NEW[NODE],,}
    [ -n "${NEW[NODE_ADDRESS]}" ] || die "$1 has no route to ${SETTINGS[NODE_ADDRESS]}: join it to the private network first, see docs/hosts.md#a-private-network"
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
}

take_primary() {
    if has_profile redis; then
        NEW[REDIS_PRIMARY]=$(sentinel_says ip | grep .) || die "this node's Sentinel does not say which Redis is the primary: sudo outrider status"
    fi
}

inherit() {
    local key
    for key in "${INHERITED[@]}"; do NEW[$key]=${SETTINGS[$key]}; done
    take_primary
    settle_new_public
}

# A private host does not inherit the DNS record, which would send clients to it.
settle_new_public() {
    local input=no
    if [ -t 0 ] && [ -t 1 ]; then input=yes; fi
    if [ -z "${NEW[PUBLIC]:-}" ]; then NEW[PUBLIC]=$(ask_whether_public "${NEW[NODE]}" $input); fi
    if [ "${NEW[PUBLIC]}" = no ] && [ -z "${NEW[PUBLIC_ADDRESS]:-}" ]; then NEW[DNS]=none; fi
}

# Sends a new shipper to where this node's logs go. This node's Loki gets a gate at the private address for that, by way of GIVEN.
settle_logs() {
    if [[ ${NEW[PROFILES]} != *logs* || ${HOST[PROFILES]:-} == *logs* ]]; then return; fi
    if logs_go_to 127.0.0.1 && has_profile observability && ! is_public_address "${SETTINGS[NODE_ADDRESS]}"; then
        SETTINGS[LOKI_URL]=${SETTINGS[LOKI_URL]/127.0.0.1/$(before_port "${SETTINGS[NODE_ADDRESS]}")}
        GIVEN[LOKI_URL]=${SETTINGS[LOKI_URL]}
    elif logs_go_to 127.0.0.1; then
        warn "${NEW[NODE]} sends no logs, because this node knows no Loki at a private address: see LOKI_URL in docs/status.md"
        NEW[PROFILES]=$(words "${NEW[PROFILES]//logs/}")
        return
    fi
    NEW[LOKI_URL]=${SETTINGS[LOKI_URL]}
}

check_way_to_loki() { # TARGET
    local member why
    for member in $MEMBERS; do
        if [[ ${NEW[PROFILES]} == *logs* ]] && logs_go_to "${member#*=}" && why=$(call_on "$1" why_unreachable "${member#*=}" 3100 </dev/null | grep .); then
            warn "the logs of ${NEW[NODE]} do not reach Loki at ${member#*=}: $why. Let the firewall of ${member%%=*} pass TCP 3100 from the nodes"
        fi
    done
}

# The new node's settings as options of bootstrap.sh.
NEW_OPTIONS=()
make_new_options() {
    local key
    for key in "${!NEW[@]}"; do NEW_OPTIONS+=(--set "$key=${NEW[$key]}"); done
    if [ "$DOWNGRADE" = yes ]; then NEW_OPTIONS+=(--downgrade); fi
}

check_new_host() { # TARGET
    local files='*'
    if has_same_processor; then files='helm-free-deploy*'; fi
    pack_bundle
    # DNS=none, because the check would demand Cloudflare's token, which is copied only later.
    call_on "$1" check_from_bundle "$files" "${NEW_OPTIONS[@]}" --set DNS=none <"$WORK/bundle.tgz" 2>&1 | said_by "${NEW[NODE]}" || exit 1
    check_network "$1" "${NEW[NODE]}" "${NEW[NODE_ADDRESS]}"
    end_if_failed
    look_for_edits
}

say_how_to_add() { # IMAGES HOW IT STARTS
    say "$(if [ "$DRY" = yes ]; then echo would; else echo will; fi) make it the node ${NEW[NODE]} at ${NEW[NODE_ADDRESS]}, with the profiles ${NEW[PROFILES]}:"
    step "copy these scripts to $BUNDLE_HOME there"
    if [ -n "$1" ]; then step "bring the images $(words "$1")"; fi
    if ! has_same_processor; then step "its processor is ${HOST[processor]}: there, $(how_to_get_image)"; fi
    step "write it into services.yaml, and bring it that file and the fleet's secrets"
    if [ "$HAS_EDITS" = yes ]; then step "bring it your edits of this node's settings, as 'outrider apply' does"; fi
    if [ -n "${GIVEN[LOKI_URL]:-}" ]; then step "have Loki take its logs, with the fleet's token, at $(before_port "${SETTINGS[NODE_ADDRESS]}"):3100"; fi
    step "$2"
    step "$(if is_beside; then echo "make it known"; else echo "have Traefik trust it"; fi) on $(words "$(members_but "${NEW[NODE]}" | sed 's/=.*//')")"
    say_traefik_restarts "${NEW[NODE_ADDRESS]}" "$(address_of "${NEW[NODE]}" | grep -vxF "${NEW[NODE_ADDRESS]}")" "${NEW[NODE]}"
}

prepare_host() { # TARGET IMAGES [OPTION OF node enter]
    local options=("${@:3}")
    if [[ ${NEW[PROFILES]} == *redis* ]]; then options+=(--redis); fi
    share_target "${NEW[NODE]}" "$1"
    bring_version "$1" "$2"
    must "services.yaml cannot be changed" outrider node enter "${NEW[NODE]}" "${NEW[NODE_ADDRESS]}" "${options[@]}"
    must "the secrets and services.yaml cannot be copied" bring_settings "$1"
}

# A node that serves another version is drained for its upgrade. One that is new, or half set up, has nothing to drain.
start_new_node() { # TARGET [OPTION OF bootstrap.sh]
    if [ -n "${HOST[build]}" ] && [ "${HOST[build]}" != "$(property "$(own_image)" "$BUILD_FORMAT")" ]; then upgrade_there "$1" || return; fi
    on "$1" bash "$INCOMING/helm-free-deploy/bootstrap.sh" --no-input "${NEW_OPTIONS[@]}" "${@:2}" </dev/null
}

start_failed() {
    tail -n 20 "$WORK/start" | said_by "${NEW[NODE]}" >&2
    fail "${NEW[NODE]} does not start, see above" "fix that, and run this again"
}

await_peer() { # NAME
    local until=$((SECONDS + 30))
    while [ $SECONDS -lt $until ]; do
        ask_about "$1"
        if is_heard; then return; fi
        sleep 0.5
    done
    fail "${SETTINGS[NODE]} does not reach the Outrider of $1" "sudo outrider peers says why; then run this again"
}

await_new_node() { # TARGET
    await_syncs "$(trusts_or_knows) ${NEW[NODE]}"
    if [ "$FAILED" -eq 0 ]; then await_peer "${NEW[NODE]}"; fi
    [ "$FAILED" -eq 0 ] || exit 1
    remove_incoming "$1"
    end_removal_drain "${NEW[NODE]}"
}

add_node() { # TARGET
    local images others=()
    watcher_has '^public:' || die "nothing was changed: first say whether the internet reaches ${SETTINGS[NODE]}, by sudo $BUNDLE/bootstrap.sh --public or --private"
    meet_host "$1"
    settle_new_node "$1"
    if [ -z "${HOST[NODE]:-}" ]; then inherit; elif is_published; then NEW[OUTRIDER_IMAGE]=${SETTINGS[OUTRIDER_IMAGE]}; fi
    settle_logs
    make_new_options
    reach_members "${NEW[NODE]}"
    check_new_host "$1"
    images=$(images_to_bring "$1" "${NEW[PROFILES]}")
    say_how_to_add "$images" "start it$(if [ "${NEW[DNS]:-}" = cloudflare ]; then echo ", with its DNS record"; fi)"
    if [ "${NEW[PUBLIC]:-}" = no ]; then step "leave it private: no public node serves its sites, unless you publish them"; fi
    if [ "$DRY" = yes ]; then return; fi

    prepare_host "$1" "$images"
    if [ -n "${GIVEN[LOKI_URL]:-}" ]; then WRITE=yes make_node_env; fi
    bring_edits start_new_node "$1"
    readarray -t others < <(members_but "${NEW[NODE]}")
    begin_syncs "--await=+${NEW[NODE]}" "${others[@]}"
    start_new_node "$1" &>"$WORK/start" || start_failed
    await_new_node "$1"
    check_way_to_loki "$1"
    say "${NEW[NODE]} is a node, one of $(wc -w <<<"${NEW[NODES]}")"
    if [ "${NEW[DNS]:-}" = none ] && [ "${NEW[PUBLIC]:-}" = yes ] && ! has_dns "$WORK/nodes/${NEW[NODE]}/merged"; then say "clients reach it once ${SETTINGS[DOMAIN]} and *.${SETTINGS[DOMAIN]} have its public address in DNS"; fi
    pass_on_traefik_reports "${others[@]}"
    pass_on_traefik_report "${NEW[NODE]}" "$WORK/start"
}
