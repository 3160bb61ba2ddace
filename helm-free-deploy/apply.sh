#!/bin/bash
# Applies this node's edits to all nodes, over ssh: those of watcher.yaml, traefik.yml, Traefik's dynamic files and HAProxy's base.cfg, with
# the secrets and CA files that they name. Each node keeps its name, its addresses and its own edits. The command validates first, changes
# one node at a time, and stops at the first node that gets worse, which it puts back. It first finishes a run that was interrupted.
#
#   outrider apply [OPTION...]
#
#   --dry-run                       validate, and only show the differences; secrets are hidden
#   --overwrite FILE                discard the other nodes' edits of this file, such as traefik/traefik.yml; may be repeated
#   --public-address NODE=ADDRESS   the public IP to publish in DNS for NODE, if it has none yet; may be repeated
#   --anyway                        accept unknown keys in Traefik's dynamic files, and new problems on a node
#
# Exit codes: 0 all nodes have the edits, 1 an error, a conflict, or a node that is left out or put back, 2 bad usage.

# shellcheck disable=SC2034 # the files of lib read the options
set -euo pipefail

HERE=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
for part in messages settings files merge secrets node containers fleet/{members,ssh,payload,upgrade} \
    apply/{files,editions,plan,load,sites,verdict,trial,rollback,take,first,missed,fleet}; do
    # shellcheck source=/dev/null
    . "$HERE/lib/$part.sh"
done
export BOLABADEN_ETC=${BOLABADEN_ETC:-$(installed_etc)}
DRY=no ANYWAY=no ACTION=apply_to_fleet PASSED_ON=()

while [ $# -gt 0 ]; do
    case $1 in
        --*=*) set -- "$1" "${1%%=*}" "${1#*=}" "${@:2}" ;;
        --dry-run) DRY=yes PASSED_ON+=("$1") ;;
        --anyway) ANYWAY=yes PASSED_ON+=("$1") ;;
        --overwrite)
            [[ ${2:--} != -* ]] || die "--overwrite needs a file, such as watcher.yaml or traefik/traefik.yml"
            OVERWRITTEN[${2#"$BOLABADEN_ETC"/}]=yes
            shift
            ;;
        --public-address)
            [[ ${2:-} =~ ^[A-Za-z0-9.-]+=[0-9A-Fa-f.:]+$ ]] || die "--public-address needs NODE=ADDRESS, such as node2=198.51.100.12"
            PUBLIC_ADDRESSES+=("${2,,}")
            shift
            ;;
        # The node on which the command was typed runs these on the others.
        --export | --offer | --take | --store) ACTION=${1#--}_settings ;;
        --resume) ACTION=resume_trial ;;
        # `run_trial` runs this one, and passes its lock on.
        --conclude) ACTION=conclude_trial ;;
        -h | --help) usage "${BASH_SOURCE[0]}" && exit ;;
        *) die "unknown argument '$1'; see --help" ;;
    esac
    shift
done
[ "$(id -u)" -eq 0 ] || die "must run as root: sudo outrider apply"
[ -r "$BOLABADEN_ETC/node.env" ] || die "this host is not a node yet: sudo $HERE/bootstrap.sh makes it the first one"
settle "$BOLABADEN_ETC/node.env" no
begin_work
if [ "$ACTION" != conclude_trial ]; then
    await_trial
    lock_fleet
fi
$ACTION
