#!/bin/bash
# Prints what this host's own Traefik lacks for the fleet. It changes nothing.
#
#   outrider check-traefik [--subnet CIDR] [--container NAME]
#
#   --subnet CIDR      a private network that has only nodes in it, to be trusted in place of their addresses
#   --container NAME   Traefik's container; default: that of node.env, the only one, or the one with port 443
#
# Exit codes: 0 nothing is missing, 1 something is, 2 bad usage, or it is unknown what that Traefik needs.
set -euo pipefail

HERE=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
for part in messages settings files containers; do
    # shellcheck source=/dev/null
    . "$HERE/lib/$part.sh"
done
ENV_FILE=${BOLABADEN_ETC:-/etc/bolabaden}/node.env

case " $* " in *' -h '* | *' --help '*) usage "${BASH_SOURCE[0]}" && exit ;; esac
[ -r "$ENV_FILE" ] || die "this host is not a node yet: sudo $HERE/bootstrap.sh makes it one"
settle "$ENV_FILE" no
is_beside || die "this node has the installer's Traefik, which bootstrap.sh keeps complete"
docker version &>/dev/null || die "Docker does not answer, or you may not use it: sudo outrider check-traefik"
look_at_traefik "$@" || exit 2
report_traefik

# Keeps only the facts about Traefik that the definition of Outrider's container depends on.
footing() { grep -E '^(PROJECT|DIRECTORY|MOUNT|GROUP|NETWORK)=' || true; }
if [ "$(footing <<<"$FACTS")" != "$(stored_facts | footing)" ]; then
    echo "But Traefik's directory, user, network or project has changed since Outrider was set up: sudo $BUNDLE/bootstrap.sh"
    exit 1
fi
[ "$TRAEFIK_LACKS" = no ] && ! lacks_include
