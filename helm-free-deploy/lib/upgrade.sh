# shellcheck shell=bash
# The upgrade of this node. Sourced by upgrade.sh.

# Prints a command as an operator would type it, and runs it unless this is a dry run.
run() { # SAID COMMAND...
    say "\$ $1"
    if [ "$DRY" = no ]; then "${@:2}"; fi
}

# What this run has drained; empty otherwise.
DRAINED=''
report_drain() {
    local exit=$?
    remove_compose_draft
    if [ $exit -ne 0 ] && [ -n "$DRAINED" ]; then
        echo "upgrade: did not come to its end: $DRAINED takes no new sessions until the drain ends ($DURATION after it began);" \
            "when it is well: sudo outrider undrain $DRAINED" >&2
        exit 1
    fi
}

# Fails if Outrider refuses the drain. A Redis primary moves to another node first, and open sessions get a minute to end.
drain() { # TARGET
    local words=(drain "$1" --for "$DURATION" --reason upgrade) exit=0 remarks
    if has_profile redis; then words+=(--move-primary); fi
    words+=(--wait --timeout 1m)
    DRAINED=$1
    { remarks=$(run "outrider ${words[*]}" outrider_here "${words[@]}" 2>&1 >&3) || exit=$?; } 3>&1
    if [ -n "$remarks" ]; then echo "${remarks%; with *force it is drained anyway}" >&2; fi
    if [ $exit -eq 1 ]; then say "the drain is not complete, see above; sessions that are left end now"; fi
    if [ $exit -gt 1 ]; then DRAINED=''; fi
    [ -n "$DRAINED" ]
}

# Prints the containers that serve clients and have to stop before their successors start. The bundle's proxies are replaced while they
# serve, unless Traefik does not share its ports.
interrupted_containers() {
    local service traefik=${SETTINGS[BOLABADEN_ETC]}/traefik/traefik.yml
    for service in $(planned replace); do
        case $service in
            traefik | haproxy | outrider | docker-filter | sentinel | prometheus | loki | loki-gate | alloy | alloy-filter | grafana) ;;
            *) if running_here "$service"; then echo "$service"; fi ;;
        esac
    done
    if running_here traefik && ! yaml_has "$traefik" reusePort; then echo traefik; fi
    if running_here outrider-haproxy && [[ $(haproxy_image) != *"$(seen "$(container_of outrider-haproxy)" 5)" ]]; then echo outrider-haproxy; fi
}

agree_to_interrupt() { # CONTAINERS
    local answer=no
    say "$NODE cannot be drained, and the upgrade stops $1 for some seconds"
    if [ "$ANYWAY" = yes ] || [ "$DRY" = yes ]; then return; fi
    if [ -t 0 ]; then read -r -p "upgrade: go on? [y/N] " answer || true; fi
    if [[ ! $answer =~ ^[yY] ]]; then die "$NODE serves as before. To go on, run this again with --anyway"; fi
}

can_drain() { [ "$(node_count)" -gt 1 ] && runs_outrider && { [ "$DRY" = yes ] || running_here outrider; }; }

# A node with the only copy of a service cannot be drained. It needs no drain as long as that service's container goes on running.
take_out() {
    local interrupted
    look
    if can_drain && drain "$NODE"; then return; fi
    plan_containers
    interrupted=$(interrupted_containers)
    if can_drain && grep -qx redis <<<"$interrupted" && drain "redis-main/$NODE:6380"; then interrupted=$(sed /^redis$/d <<<"$interrupted"); fi
    if [ -n "$interrupted" ]; then
        agree_to_interrupt "$(words "$interrupted")"
    else
        say "$NODE stays in service: the upgrade stops no container that a service depends on"
    fi
}

# A published image says its version only once it is pulled.
check_image_version() { # IMAGE
    local format='{{index .Config.Labels "org.opencontainers.image.version"}}'
    pull_missing "$1"
    refuse_downgrade "$NODE" "$(property bolabaden-outrider-1 "$format")" "$(property "$1" "$format")"
}

show_plan() { # OPTION OF bootstrap.sh...
    local exit=0
    "$HERE/bootstrap.sh" --dry-run --no-input "$@" || exit=$?
    if [ $exit -gt 1 ] || { [ $exit -eq 1 ] && [ "$DRY" = no ]; }; then exit $exit; fi
}

get_images() {
    if is_published && [ "$DRY" = no ]; then check_image_version "${SETTINGS[OUTRIDER_IMAGE]}"; fi
    run "docker pull, of the pinned and the base images" pull_for_upgrade
    if has_bundled_containers; then
        run "docker compose pull" compose pull --policy missing --ignore-buildable || step_failed "an image cannot be pulled" "$PULL_REMEDY"
    fi
    if runs_outrider && ! is_built; then run "docker $(if is_published; then echo pull; else echo build; fi), of Outrider" build_images; fi
}

upgrade_this_node() { # OPTION OF bootstrap.sh...
    local unchecked=no
    if [ "$DRY" = no ] && runs_outrider && needs_outrider && ! is_built; then unchecked=yes; fi
    draft_compose_env
    trap report_drain EXIT
    # Check, pull and build before the drain, while the node still serves.
    if [ "$ONLY_IMAGES" = yes ]; then show_plan "$@" >/dev/null; else show_plan "$@"; fi
    get_images
    # Only the new image can tell whether the owner's edits fit the new version.
    if [ $unchecked = yes ]; then show_plan "$@" >/dev/null; fi
    if [ "$ONLY_IMAGES" = yes ]; then return; fi
    note_affected_here
    refuse_affected
    take_out
    run "$HERE/bootstrap.sh --no-input" "$HERE/bootstrap.sh" --no-input "$@"
    if has_profile redis && [ "$DRY" = no ]; then await_replication; fi
    if [ -n "$DRAINED" ]; then
        run "outrider undrain $DRAINED" outrider_here undrain "$DRAINED"
        DRAINED=''
    fi
    if [ "$DRY" = no ]; then say "$NODE is up to date"; fi
}
