#!/bin/bash
# Warns if this node lacks the firewall rules against forged client addresses.
# `outrider lint` runs this with `all`. `outrider status` runs it with `lost`, which names only rules that the node should have loaded.
#
#   check-guard.sh all|lost
#
# Exit codes: 0 nothing is missing, 1 something is, 2 bad usage.
set -euo pipefail

HERE=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
for part in messages settings; do
    # shellcheck source=/dev/null
    . "$HERE/lib/$part.sh"
done
if [[ $* != @(all|lost) ]]; then usage "${BASH_SOURCE[0]}" && exit 2; fi
# cron's path lacks nft.
PATH+=:/usr/sbin:/sbin
SETTINGS=([NODES]='' [BOLABADEN_ETC]=${BOLABADEN_ETC:-$(installed_etc)})
NODE_ENV=${SETTINGS[BOLABADEN_ETC]}/node.env
if [ ! -r "$NODE_ENV" ]; then
    if [ "$1" = lost ]; then exit 0; fi
    echo "warning: the firewall rules were not checked, because $NODE_ENV cannot be read; run this with sudo" >&2 && exit 1
fi
read_settings "$NODE_ENV"
GAPS=$(guard_gaps "$1")
if [ -n "$GAPS" ]; then echo "warning: ${GAPS//$'\n'/$'\n'warning: }" >&2 && exit 1; fi
