#!/bin/bash
# Adds, removes, moves or restores a node. Run it on any node of the fleet. After a failure at any step, run it again.
#
#   outrider node add HOST [OPTION...]
#       Checks the host and the network, brings Outrider's image, the secrets, the registry and your edited settings along over ssh, starts
#       the node, and makes it known to all others.
#       For a host that is a node already, it brings that node to this node's version.
#       --name NAME                the node's name; default: the host's name in the fleet's domain
#       --address ADDRESS          its private address; default: the one by which the host reaches this node
#       --public-address ADDRESS   for its DNS record; default: asked of two echo services
#       --public, --private        whether the internet reaches it, also by a forwarded port, a tunnel or a load balancer; no default
#       --profiles "edge redis"    what runs there; default: as here, with logs in place of observability
#       --container NAME           with the profile beside: the container of the host's Traefik, where several run
#       --anyway                   upgrade a node that cannot be drained, although that stops a container which serves
#       --downgrade                go on if the node has a newer version than this one
#
#   outrider node remove NODE [OPTION...]
#       Drains the node, withdraws its DNS record, has all other nodes forget it, and uninstalls it. The node may be dead.
#       --force     also if the node has the last healthy backend of a service
#       --now       do not wait for visitors that still have the node's address from DNS
#
#   outrider node address ADDRESS [--anyway]
#       Moves this node to another private address, which the host has already, and tells all other nodes over ssh.
#       --anyway    also if a container publishes a port at the former address alone
#
#   outrider restore FILE HOST [--address ADDRESS] [--public-address ADDRESS] [--container NAME]
#       Makes the host the lost node whose backup the file is, at that node's address or at another one.
#
#   outrider node sync
#       Has this host's proxies trust the nodes that the registry names. add and remove do that on each node that ssh reaches.
#
#   --dry-run   with all but sync: check, and only say what would be done
#
# A HOST is [USER@]NAME or ssh://[USER@]NAME[:PORT]. A USER other than root needs sudo without a password. Keys come from root's ssh
# configuration.
# Exit codes: 0 done, 1 a check or a step failed, 2 bad usage.

# shellcheck disable=SC2034 # the files of lib/fleet read the options
set -euo pipefail

HERE=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
for part in messages settings files merge secrets node containers redis moving archive fleet/{members,ssh,network,payload,upgrade,add,remove,address,restore} \
    apply/{files,editions,plan,load,fleet,joining}; do
    # shellcheck source=/dev/null
    . "$HERE/lib/$part.sh"
done
ENV_FILE=${BOLABADEN_ETC:-/etc/bolabaden}/node.env
ACTION=${1:-} SUBJECTS=() DRY=no FORCE=no NOW=no ANYWAY=no AWAITED='' TRUSTED='' SENTINELS=no
declare -A WISHED=()

shift || true
while [ $# -gt 0 ]; do
    case $ACTION:$1 in
        *:-h | *:--help) usage "${BASH_SOURCE[0]}" && exit ;;
        *:--*=*) set -- "$1" "${1%%=*}" "${1#*=}" "${@:2}" ;;
        add:--dry-run | remove:--dry-run | address:--dry-run | restore:--dry-run) DRY=yes ;;
        remove:--force) FORCE=yes ;;
        add:--anyway | address:--anyway) ANYWAY=yes ;;
        add:--downgrade) DOWNGRADE=yes ;;
        add:--public) WISHED[PUBLIC]=yes ;;
        add:--private) WISHED[PUBLIC]=no ;;
        remove:--now) NOW=yes ;;
        add:--name | add:--address | add:--public-address | add:--profiles | add:--container | \
            restore:--address | restore:--public-address | restore:--container)
            [ $# -ge 2 ] || die "$1 wants a value; see --help"
            WISHED[${KEY_OF_OPTION[$1]}]=$(words "$2")
            shift
            ;;
        # These three are for the commands that run sync on the other nodes.
        sync:--await) AWAITED=${2:-} && shift ;;
        sync:--trust) TRUSTED=${2:-} && shift ;;
        sync:--sentinel) SENTINELS=yes ;;
        *:-* | sync:*) die "unknown argument '$1'; see --help" ;;
        *) SUBJECTS+=("$1") ;;
    esac
    shift
done
case $ACTION:${#SUBJECTS[@]} in
    add:1 | remove:1 | address:1 | restore:2 | sync:0) ;;
    add:0 | remove:0) die "which host? For example: sudo outrider node add root@10.8.0.2, or sudo outrider node remove node2" ;;
    add:* | remove:*) die "one host at a time: '${SUBJECTS[0]}' or '${SUBJECTS[1]}'" ;;
    address:*) die "expected this node's new address, such as: sudo outrider node address 10.8.0.12" ;;
    restore:*) die "expected a backup and a new host, such as: sudo outrider restore node1.tar.gz root@10.8.0.4" ;;
    *) die "expected add, remove, address or sync; see outrider node add --help" ;;
esac
TYPED="outrider node $ACTION"
if [ "$ACTION" = restore ]; then PROGRAM=restore TYPED="outrider restore"; fi
[ "$(id -u)" -eq 0 ] || die "must run as root: sudo $TYPED ${SUBJECTS[*]}"
[ -r "$ENV_FILE" ] || die "this host is not a node yet: sudo $HERE/bootstrap.sh makes it the first one"
settle "$ENV_FILE" no
COMPOSE_ENV=${SETTINGS[BOLABADEN_ETC]}/.env
# Without this check, the sync would run bootstrap.sh, which would upgrade this node without a drain.
is_built || die "${SETTINGS[NODE]} does not have the image of the scripts in $HERE: first finish its upgrade, see docs/hosts.md#upgrade-the-fleet"
begin_work

if [ "$ACTION" = sync ]; then
    sync_here "$AWAITED" "$SENTINELS" "$TRUSTED"
else
    lock_fleet
    check_fleet
    if [ "$ACTION" != address ]; then check_own_entry; fi
    "${ACTION}_node" "${SUBJECTS[@]}"
fi
