#!/bin/bash
# Adds a host to the fleet, or removes a node. Run it on any node of the fleet. After a failure at any step, run it again.
#
#   outrider node add [USER@]HOST [OPTION...]
#       Checks the host and the network, brings Outrider's image, the secrets and the registry along over ssh, starts the node, and makes
#       it known to all others. For a host that is a node already, it brings that node to this node's version.
#       --name NAME                the node's name; default: the host's name in the fleet's domain
#       --address ADDRESS          its private address; default: the one by which the host reaches this node
#       --public-address ADDRESS   for its DNS record; default: asked of two echo services
#       --profiles "edge redis"    what runs there; default: as here, without observability
#       --container NAME           with the profile beside: the container of the host's Traefik, where several run
#       --anyway                   upgrade a node although it has the last backend of a service, which is then away for a moment
#
#   outrider node remove NODE [OPTION...]
#       Drains the node, withdraws its DNS record, has all other nodes forget it, and uninstalls it. The node may be dead.
#       --force     also if the node has the last healthy backend of a service
#       --now       do not wait for visitors that still have the node's address from DNS
#
#   outrider node sync
#       Has this host's proxies trust the nodes that the registry names. add and remove do that on each node that ssh reaches.
#
#   --dry-run   with add and remove: check, and only say what would be done
#
# A USER other than root needs sudo without a password. Ports and keys come from root's ssh configuration.
# Exit codes: 0 done, 1 a check or a step failed, 2 bad usage.

# shellcheck disable=SC2034 # the files of lib/fleet read the options
set -euo pipefail

HERE=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
for part in messages settings files secrets containers redis fleet/members fleet/ssh fleet/network fleet/payload fleet/add fleet/remove; do
    # shellcheck source=/dev/null
    . "$HERE/lib/$part.sh"
done
ENV_FILE=${BOLABADEN_ETC:-/etc/bolabaden}/node.env
ACTION=${1:-} SUBJECT='' DRY=no FORCE=no NOW=no ANYWAY=no AWAITED='' SENTINELS=no
declare -A WISHED=()

shift || true
while [ $# -gt 0 ]; do
    case $ACTION:$1 in
        *:-h | *:--help) usage "${BASH_SOURCE[0]}" && exit ;;
        *:--*=*) set -- "$1" "${1%%=*}" "${1#*=}" "${@:2}" ;;
        add:--dry-run | remove:--dry-run) DRY=yes ;;
        remove:--force) FORCE=yes ;;
        add:--anyway) ANYWAY=yes ;;
        remove:--now) NOW=yes ;;
        add:--name | add:--address | add:--public-address | add:--profiles | add:--container)
            [ $# -ge 2 ] || die "$1 wants a value; see --help"
            WISHED[${KEY_OF_OPTION[$1]}]=$(words "$2")
            shift
            ;;
        # These two are for add and remove, which run sync on the other nodes.
        sync:--await) AWAITED=${2:-} && shift ;;
        sync:--sentinel) SENTINELS=yes ;;
        *:-* | sync:*) die "unknown argument '$1'; see --help" ;;
        *)
            [ -z "$SUBJECT" ] || die "one host at a time: '$SUBJECT' or '$1'"
            SUBJECT=$1
            ;;
    esac
    shift
done
case $ACTION:$SUBJECT in
    add: | remove:) die "which host? For example: sudo outrider node add root@10.8.0.2, or sudo outrider node remove node2" ;;
    add:* | remove:* | sync:) ;;
    *) die "expected add, remove or sync; see outrider node add --help" ;;
esac
[ "$(id -u)" -eq 0 ] || die "has to be root: sudo outrider node $ACTION $SUBJECT"
[ -r "$ENV_FILE" ] || die "this host is no node yet: sudo $HERE/bootstrap.sh makes it the first one"
settle "$ENV_FILE" no
COMPOSE_ENV=${SETTINGS[BOLABADEN_ETC]}/.env
# Without this check, the sync would run bootstrap.sh, which would upgrade this node without a drain.
is_built || die "${SETTINGS[NODE]} does not run the version in $HERE yet: first run there: sudo $HERE/upgrade.sh"
WORK=$(mktemp -d)
trap 'close_connections; rm -rf "$WORK"' EXIT
# Keep the original stderr for the trap: a signal may arrive while a step's output is redirected to a file.
exec 8>&2
trap 'say "stopped half-way: run this again, and it finishes what it began" >&8; exit 130' INT TERM

if [ "$ACTION" = sync ]; then
    sync_here "$AWAITED" "$SENTINELS"
else
    # Lock the directory itself, so that no lock file is left behind. ssh's connections must not inherit this descriptor.
    exec 9<"${SETTINGS[BOLABADEN_ETC]}"
    flock -n 9 || die "another 'outrider node' runs on this host; wait for its end"
    check_fleet
    "${ACTION}_node" "$SUBJECT"
fi
