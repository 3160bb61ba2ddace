# shellcheck shell=bash
# Stops an upgrade whose new defaults would change what a running service does, until the owner has said what the service shall do. The new
# executable decides that. Sourced by bootstrap.sh and upgrade.sh.

# Runs on any node. Prints the changed defaults that its Outrider has already.
present_defaults() {
    local container=bolabaden-outrider-1
    if [ "$(docker inspect -f '{{.State.Running}}{{.State.Restarting}}' $container)" = truefalse ]; then
        docker exec $container outrider node defaults
    else
        docker run --rm --pull never --network none --label traefik.enable=false "$(docker inspect -f '{{.Image}}' $container)" node defaults
    fi 2>/dev/null </dev/null || true
}

# Prints those of the new version.
new_defaults() {
    docker run --rm --pull never --network none --label traefik.enable=false "$(own_image)" node defaults 2>/dev/null </dev/null
}

# Runs on any node, and changes nothing there. Prints two lines for each affected service: the change, and the fix.
affected_services() { # NEW IMAGE, PRESENT DEFAULTS
    local container=bolabaden-outrider-1
    docker run --rm --pull never --network host --user 0:0 --cap-drop ALL --cap-add DAC_OVERRIDE --read-only --tmpfs /tmp --no-healthcheck \
        --security-opt label=disable --label traefik.enable=false --volumes-from $container:ro -v /var/run/docker.sock:/var/run/docker.sock:ro \
        --env-file <(docker inspect -f '{{range .Config.Env}}{{println .}}{{end}}' $container | grep -E '^OUTRIDER_\w+=') \
        "$1" node affected "--present=$2" </dev/null
}

NEW_DEFAULTS='' AFFECTED=''
know_new_defaults() { NEW_DEFAULTS=$(new_defaults) || step_failed "the image $(own_image) does not start"; }

lacks_defaults() { [ "$1" != "$NEW_DEFAULTS" ]; } # PRESENT DEFAULTS

note_affected() { # NODE COMMAND...
    AFFECTED+=$("${@:2}" | paste - -)$'\n' || die "nothing was changed: it is unknown which services of $1 the new defaults would change, see above"
}

# Each node lists the services of services.yaml, so equal lines are printed once.
refuse_affected() {
    local change fix
    if [ -z "${AFFECTED//$'\n'/}" ]; then return; fi
    say "the new version's defaults would change these services:" >&2
    while IFS=$'\t' read -r change fix; do
        printf '  - %s\n    %s\n' "$change" "$fix" >&2
    done < <(awk 'NF && !seen[$0]++' <<<"$AFFECTED")
    die "nothing was changed: add one line for each entry above, and run this again"
}

replaces_outrider() {
    local container
    container=$(container_of outrider)
    runs_outrider && [ -n "$container" ] && { ! is_built || [ "$(seen "$container" 5)" != "$(edge_image)" ]; }
}

# Only a dry run lacks the new image.
has_new_image() { if is_published; then has_image "$(own_image)"; else is_built; fi; }

say_unchecked() { # NODE
    say "$1 lacks the new image, so only the real run can list the services that new defaults would change there. It does so before it changes a node"
}

note_affected_here() {
    local present
    look
    if ! replaces_outrider; then return; fi
    if ! has_new_image; then say_unchecked "${SETTINGS[NODE]}" && return; fi
    know_new_defaults
    present=$(present_defaults)
    if lacks_defaults "$present"; then note_affected "${SETTINGS[NODE]}" affected_services "$(own_image)" "$present"; fi
}
