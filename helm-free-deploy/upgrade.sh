#!/bin/bash
# Upgrades this node, or the whole fleet, to the version of these scripts. It builds while the node serves, drains the node if another one
# can serve in its place, replaces the containers, and ends the drain when they are healthy. If new defaults would change a running service,
# it lists each such service with the line to add, and changes no node.
#
#   ./upgrade.sh [--fleet] [OPTION...]
#   outrider upgrade [DIRECTORY] [OPTION...]   the same as upgrade.sh --fleet of that checkout; default: of this node's own scripts
#
#   --fleet             this node first, and then each other one in turn, over ssh; the image is built once
#   --dry-run           only say what would be done
#   --for DURATION      the drain ends by itself after this time (30m), should this script not come to its end
#   --anyway            do not ask if a node cannot be drained and the upgrade stops a container that serves, such as the only Redis
#   --downgrade         go on if a node has a newer version than these scripts
#   --image NAME        the published image of the new version, for a node that does not build its own
#   --executable FILE   the new version's native executable from another machine, so that nothing is compiled here
#   --build KIND        how the new version is built; see bootstrap.sh --help
#
# Exit codes: 0 done, 1 something is not healthy: the node stays out until the drain ends, 2 bad usage, or refused or not confirmed.

# shellcheck disable=SC2034 # the files of lib read the options
set -euo pipefail

HERE=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
for part in messages settings files merge secrets node containers defaults redis upgrade fleet/{members,ssh,payload,upgrade}; do
    # shellcheck source=/dev/null
    . "$HERE/lib/$part.sh"
done
export BOLABADEN_ETC=${BOLABADEN_ETC:-$(installed_etc)}
ENV_FILE=$BOLABADEN_ETC/node.env
DRY=no DURATION=30m ANYWAY=no FLEET=no ONLY_IMAGES=no
# These scripts check before the drain, so bootstrap.sh need not.
export UPGRADE_CHECKS_DEFAULTS=yes

# Runs the script of that checkout or unpacked release in place of this one.
hand_over() { # DIRECTORY ARGUMENT...
    local scripts=${1%/}/helm-free-deploy
    if [ ! -e "$scripts/upgrade.sh" ]; then scripts=${1%/}; fi
    [ -e "$scripts/upgrade.sh" ] || die "'$1' has no helm-free-deploy/upgrade.sh, expected a checkout or an unpacked release"
    exec bash "$scripts/upgrade.sh" "${@:2}"
}

# The options as they were given, and those of them that bootstrap.sh needs.
OPTIONS=() OF_BOOTSTRAP=()
while [ $# -gt 0 ]; do
    case $1 in
        --*=*) set -- "${1%%=*}" "${1#*=}" "${@:2}" && continue ;;
        --fleet) FLEET=yes && shift && continue ;;
        --dry-run) DRY=yes ;;
        # The step of --fleet that gets a node's images while no node has changed.
        --only-images) ONLY_IMAGES=yes ;;
        --anyway) ANYWAY=yes ;;
        --downgrade) DOWNGRADE=yes OF_BOOTSTRAP+=("$1") ;;
        --image | --build)
            take_option "${@:1:2}"
            OF_BOOTSTRAP+=("$1" "$2") OPTIONS+=("$1")
            shift
            ;;
        --executable)
            take_executable "${2:-}"
            OPTIONS+=("$1")
            shift
            ;;
        --for)
            [ $# -ge 2 ] || die "--for wants a duration such as 30m"
            DURATION=$2 OPTIONS+=("$1")
            shift
            ;;
        -h | --help) usage "${BASH_SOURCE[0]}" && exit ;;
        -*) die "unknown argument '$1'; see --help" ;;
        *)
            [ $FLEET = yes ] || die "unknown argument '$1'; see --help"
            hand_over "$1" --fleet "${OPTIONS[@]}" "${@:2}"
            ;;
    esac
    OPTIONS+=("$1")
    shift
done
[[ $DURATION =~ ^[0-9]+(s|m|h)$ ]] || die "--for is '$DURATION', expected a duration such as 30m"
[ -r "$ENV_FILE" ] || die "$ENV_FILE cannot be read: sudo $HERE/bootstrap.sh makes it"
[ $DRY = yes ] || [ "$(id -u)" -eq 0 ] || die "must run as root, or be given --dry-run"
settle "$ENV_FILE" no
NODE=${SETTINGS[NODE]}

if [ $FLEET = yes ]; then
    begin_work
    lock_fleet
    upgrade_fleet "${OPTIONS[@]}"
else
    trap 'exit 130' INT TERM
    upgrade_this_node "${OF_BOOTSTRAP[@]}"
fi
