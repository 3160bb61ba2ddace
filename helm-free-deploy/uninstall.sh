#!/bin/bash
# Removes from this host what bootstrap.sh has made, and says what it leaves. Your own containers go on running, and the files that
# you added stay where they are.
#
#   outrider uninstall [--dry-run] [--yes] [--purge] [--force]
#
#   --dry-run   only say what would be done
#   --yes       do not ask
#   --purge     put nothing aside; else your settings and the data of Redis, Prometheus, Loki and Grafana are kept
#   --force     also if this node is one of several; `outrider node remove` on another node is the way that loses no visitor
#
# Exit codes: 0 done, 1 a step failed: run it again, 2 bad usage, or refused or not confirmed.
set -euo pipefail

HERE=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
for part in messages settings files ownership removal host containers; do
    # shellcheck source=/dev/null
    . "$HERE/lib/$part.sh"
done
ENV_FILE=${BOLABADEN_ETC:-/etc/bolabaden}/node.env
DRY=no YES=no PURGE=no FORCE=no

for argument in "$@"; do
    case $argument in
        --dry-run) DRY=yes ;;
        --yes) YES=yes ;;
        --purge) PURGE=yes ;;
        --force) FORCE=yes ;;
        -h | --help) usage "${BASH_SOURCE[0]}" && exit ;;
        *) die "unknown argument '$argument'; see --help" ;;
    esac
done
[ "$(id -u)" -eq 0 ] || die "must run as root: sudo outrider uninstall"
[ -r "$ENV_FILE" ] || die "this host is not a node: there is no $ENV_FILE"
settle "$ENV_FILE" no
ETC=${SETTINGS[BOLABADEN_ETC]} STATE=${SETTINGS[BOLABADEN_STATE]}
KEPT=${STATE%/}/kept-$(date +%Y%m%d-%H%M%S)

# The scripts tag their images with a version. Any other tag is the owner's.
own_images() { docker images --format '{{.Repository}}:{{.Tag}}' | grep -E '^outrider(-edge)?:[0-9]+\.[0-9]+\.[0-9]+$' || true; }

say_plan() {
    say "$(if [ $DRY = yes ]; then echo would; else echo will; fi) do this, in this order:"
    step "stop and remove the containers $(words "$(awk '{ print $6 }' <<<"$SEEN" | sort)")"
    if is_beside; then step "take Outrider's files out of your Traefik's directory; that Traefik goes on running"; fi
    step "remove Outrider's images"
    if [ -e "$(guard_file)" ]; then step "remove Outrider's firewall rules, and $GUARD_UNIT"; fi
    if [ $PURGE = no ]; then step "put your settings and the data of ${DATA[*]} into $KEPT; the fleet's tokens, Redis' password and Outrider's copies of the certificates are deleted"; fi
    step "remove what bootstrap.sh and the node's programs have made in $ETC and $STATE, and their $SYSCTL_FILE, $COMMAND and $BUNDLE_HOME"
}

agree() {
    local answer=no
    if [ $YES = yes ]; then return; fi
    if [ -t 0 ]; then read -r -p "uninstall: this host then serves no clients. Go on? [y/N] " answer || true; fi
    [[ $answer =~ ^[yY] ]] || die "nothing was changed. To uninstall: sudo outrider uninstall --yes"
}

remove_containers() {
    local containers images
    readarray -t containers < <(awk 'NF { print $1 }' <<<"$SEEN")
    if [ ${#containers[@]} -gt 0 ]; then docker stop "${containers[@]}" >/dev/null && docker rm -v "${containers[@]}" >/dev/null || return; fi
    readarray -t images < <(own_images)
    if [ ${#images[@]} -gt 0 ]; then docker rmi "${images[@]}" >/dev/null || warn "an image of Outrider is in use, and stays"; fi
}

# node.env and the `outrider` command are removed last, so that an interrupted run can be repeated.
remove_files() {
    local file
    remove_state
    remove_settings
    if [ "$(readlink "$COMMAND_LINK")" = "$COMMAND" ]; then rm "$COMMAND_LINK"; fi
    for file in "$SYSCTL_FILE" "$COMMAND"; do
        if is_marked "$file"; then rm "$file"; fi
    done
    rm "$ETC/node.env"
    rm -rf "$BUNDLE_HOME"{,.next,.former,.incoming}
    for file in "$ETC" "$STATE" "${BUNDLE_HOME%/*}"; do
        if is_dedicated "$file" || rm "$file/$TOP_MARK" 2>/dev/null; then remove_empty "$file"; fi
    done
}

say_what_is_left() {
    say "Outrider is gone from this host. These are left:"
    if [ $PURGE = no ]; then echo "    $KEPT"; fi
    owners_files | sort | sed 's/.*/    &, which the installer did not make/'
    if is_beside; then printf '    %s\n' "${LEFT_BESIDE[@]}"; fi
    echo "    your own containers, the images of Traefik, HAProxy and the other programs, and Docker's build cache"
    echo "    the kernel setting $(nonlocal_bind), until the next boot"
    if [ -d "$HERE" ]; then echo "    the checkout $(dirname "$HERE")"; fi
    if keeps_record && [ "$(node_count)" -eq 1 ]; then echo "    this node's records of ${SETTINGS[DOMAIN]} at Cloudflare"; fi
}

if [ "$(node_count)" -gt 1 ] && [ $FORCE = no ]; then
    die "${SETTINGS[NODE]} is one of $(node_count) nodes. Run on another node: sudo outrider node remove ${SETTINGS[NODE]}; or give --force"
fi
docker version &>/dev/null || die "Docker's daemon does not answer, so the containers cannot be removed: sudo systemctl start docker"
look
# The owner's services from compose.override.yaml are in the same Compose project, and stay.
SEEN=$(awk '$2 ~ /^(traefik|haproxy|outrider|outrider-haproxy|outrider-docker-filter|docker-filter|redis|sentinel|prometheus|loki|loki-gate|alloy|alloy-filter|grafana)$/' <<<"$SEEN")
say_plan
if [ $DRY = yes ]; then exit; fi
agree
cd /
remove_containers || { fail "the containers cannot be removed, see above" "run this again" && exit 1; }
uninstall_beside
WRITE=yes remove_guard
if [ $PURGE = no ]; then put_aside; fi
remove_files
say_what_is_left
