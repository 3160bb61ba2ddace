# shellcheck shell=bash
# The profile beside: Outrider and its HAProxy run beside the owner's Traefik, which these scripts never edit or restart.
# Sourced by settings.sh.

for part in traefik directory files containers uninstall; do
    # shellcheck source=/dev/null
    . "${BASH_SOURCE[0]%/*}/beside/$part.sh"
done

is_beside() { [[ " ${SETTINGS[PROFILES]:-} " == *" beside "* ]]; }

runs_outrider() { has_profile edge || is_beside; }

# Whether the bundle's compose.yaml has anything to run.
has_bundled_containers() { [ "${SETTINGS[PROFILES]}" != beside ]; }

# Prints the directory that holds the Compose file, the stored facts about Traefik, and routes/ for a Traefik that has no directory of
# dynamic configuration.
beside_home() { echo "${SETTINGS[BOLABADEN_ETC]}/beside"; }

# NAME IMAGE of each running container that looks like Traefik and is not the bundle's.
other_traefiks() {
    { docker ps --no-trunc --format '{{.Names}} {{.Image}} project={{.Label "com.docker.compose.project"}} {{.Command}}' 2>/dev/null || true; } |
        awk '$3 != "project=bolabaden" && ($2 ~ /(^|\/)traefik([:@]|$)/ || tolower($0) ~ /[ "\/]traefik( -|"$)| --entrypoints\./) { print $1, $2 }'
}

# Chooses the profile beside on a new host that already runs a Traefik, unless the owner has named the profiles.
prefer_own_traefik() { # NODE.ENV
    if [ -n "$ROOT" ] || [ -e "$1" ] || [ -n "${GIVEN[PROFILES]:-}${PROFILES:-}" ] || [ -z "$(other_traefiks)" ]; then return; fi
    GIVEN[PROFILES]=beside
    say "a Traefik runs on this host, so Outrider is set up beside it"
}

# Refuses a mix of edge and beside, and a switch between them: watcher.yaml is written once, for one of the two.
check_kind_of_node() {
    local was_beside=no
    if [ -e "$ROOT$(beside_home)/traefik.env" ]; then was_beside=yes; fi
    if is_beside && has_profile edge; then die "PROFILES has edge and beside: choose the installer's Traefik or your own"; fi
    if is_beside && ! discovers; then die "DISCOVERY is no, and the profile beside needs it: set DISCOVERY=yes"; fi
    if ! is_new_node && { { is_beside && [ $was_beside = no ]; } || { ! is_beside && [ $was_beside = yes ]; }; }; then
        die "$(etc_so_far)/watcher.yaml was not written for the profiles '${SETTINGS[PROFILES]}'. To change between the installer's Traefik" \
            "and your own, first run: sudo outrider uninstall"
    fi
}

# The full check needs Outrider's image. Until that exists, only Docker's container list is checked, and start_beside checks the rest.
check_own_traefik() {
    local found
    if ! is_beside || [ "$FAILED" -gt 0 ]; then return; fi
    if [ "$ONLY_CHECK" = no ] && is_built; then
        check_beside || true
        return
    fi
    if ! is_new_node || [ -n "${SETTINGS[TRAEFIK_CONTAINER]}" ]; then return; fi
    found=$(other_traefiks)
    if [ -z "$found" ]; then
        fail "no container of Traefik runs on this host" "start it, or name it with --container NAME; --profiles edge takes the installer's Traefik"
    elif ! grep -qvE 'traefik:v?[12]([.@-]|$)' <<<"$found"; then
        fail "${found%% *} runs ${found##* }, and Outrider needs Traefik 3" "upgrade Traefik first"
    else
        ok "your Traefik runs: $(words "$(cut -d ' ' -f 1 <<<"$found")")"
    fi
}
