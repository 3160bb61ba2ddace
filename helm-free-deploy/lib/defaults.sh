# shellcheck shell=bash
# Stops an upgrade whose new defaults would change what a running service does, until the owner has said what the service shall do. The new
# executable decides that. Sourced by bootstrap.sh and upgrade.sh.

# shellcheck source=/dev/null
. "${BASH_SOURCE[0]%/*}/clients.sh"

# Runs on any node. Prints the changed defaults that its Outrider has already. A release from before the first one lacks the command.
present_defaults() {
    local container=bolabaden-outrider-1
    if [ "$(docker inspect -f '{{.State.Running}}{{.State.Restarting}}' $container)" = truefalse ]; then
        docker exec $container outrider node defaults
    else
        docker run --rm --pull never --network none --label traefik.enable=false "$(docker inspect -f '{{.Image}}' $container)" node defaults
    fi 2>/dev/null </dev/null || true
}

# Prints those of the new version. Exit code 2 is that of an unknown command, as in a downgrade.
new_defaults() {
    docker run --rm --pull never --network none --label traefik.enable=false "$(own_image)" node defaults 2>/dev/null </dev/null || [ $? -eq 2 ]
}

# Runs on any node, and changes nothing there. Prints two lines for each affected service: the change, and the fix. The new version gets
# Docker's own socket, because the filter of an earlier release hides the volumes.
affected_services() { # NEW IMAGE, PRESENT DEFAULTS, PUBLIC NODES, yes OR no IF THE OWNER CALLS THIS NODE PUBLIC OR PRIVATE
    local container=bolabaden-outrider-1 said=${4/yes/true}
    docker run --rm --pull never --network host --user 0:0 --cap-drop ALL --cap-add DAC_OVERRIDE --read-only --tmpfs /tmp --no-healthcheck \
        --security-opt label=disable --label traefik.enable=false --volumes-from $container:ro -v /var/run/docker.sock:/var/run/docker.sock:ro \
        --env-file <(docker inspect -f '{{range .Config.Env}}{{println .}}{{end}}' $container | grep -E '^OUTRIDER_\w+=') \
        ${said:+--env "OUTRIDER_PUBLIC=${said/no/false}"} "$1" node affected "--present=$2" "--public-nodes=$3" </dev/null
}

# yes or no for each node that upgrade.sh was told is public or private. SEEN_PUBLIC has those whose files make them public.
declare -A SAID_PUBLIC=()
SEEN_PUBLIC=''

public_members() {
    local name
    for name in "${!SAID_PUBLIC[@]}"; do
        if [ "${SAID_PUBLIC[$name]}" = yes ]; then printf '%s,' "$name"; fi
    done
    echo "$SEEN_PUBLIC"
}

NEW_DEFAULTS='' AFFECTED=''
know_new_defaults() { NEW_DEFAULTS=$(new_defaults) || step_failed "the image $(own_image) does not start"; }

lacks_defaults() { [ -n "$NEW_DEFAULTS" ] && [ "$1" != "$NEW_DEFAULTS" ]; } # PRESENT DEFAULTS

note_affected() { # NODE COMMAND...
    AFFECTED+=$("${@:2}" | paste - -)$'\n' || die "nothing was changed: it is unknown which services of $1 the new defaults would change, see above"
}

# Each node lists the services of services.yaml, so equal lines are printed once.
refuse_affected() {
    local change fix remedy='add one line for each service above, and run this again'
    if [ -n "${CLIENTS//$'\n'/}" ]; then
        show_tokens
        AFFECTED+=$CLIENTS remedy='do what each entry above says, and run this again with --clients-ready'
    fi
    if [ -z "${AFFECTED//$'\n'/}" ]; then return; fi
    say "the new version's defaults would change these services:" >&2
    while IFS=$'\t' read -r change fix; do
        printf '  - %s\n    %s\n' "$change" "$fix" >&2
    done < <(awk 'NF && !seen[$0]++' <<<"$AFFECTED")
    die "nothing was changed: $remedy"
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
    if running_here outrider && { replaces_outrider || ! has_same_copy; }; then
        note_clients clients_without_login "${SETTINGS[NODE]}" "${SETTINGS[NODE_ADDRESS]}" "${SETTINGS[NODES]}"
    fi
    if ! replaces_outrider; then return; fi
    if ! has_new_image; then say_unchecked "${SETTINGS[NODE]}" && return; fi
    know_new_defaults
    present=$(present_defaults)
    if lacks_defaults "$present"; then note_affected "${SETTINGS[NODE]}" affected_services "$(own_image)" "$present" "$(public_members)" "${SETTINGS[PUBLIC]}"; fi
}
