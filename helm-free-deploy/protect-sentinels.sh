#!/bin/bash
# Has the Sentinels of all nodes ask for Redis' password. Run it once, on any node, when all nodes have this release. It restarts nothing,
# and Redis goes on taking writes. An application that asks the Sentinels itself needs that password for them afterwards.
#
#   ./protect-sentinels.sh
#
# Exit codes: 0 all Sentinels have the password, 1 a check or a step failed, 2 bad usage.

set -euo pipefail

HERE=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
for part in messages settings files secrets node redis; do
    # shellcheck source=/dev/null
    . "$HERE/lib/$part.sh"
done
case ${1:-} in
    '') ;;
    -h | --help) usage "${BASH_SOURCE[0]}" && exit ;;
    *) die "unknown argument '$1'; see --help" ;;
esac
ENV_FILE=${BOLABADEN_ETC:-$(installed_etc)}/node.env
[ -r "$ENV_FILE" ] || die "this host is not a node: $ENV_FILE cannot be read"
settle "$ENV_FILE" no
has_profile redis || die "this node has no Sentinel: PROFILES in $ENV_FILE lacks redis"
[ -n "$(secret redis_password)" ] || die "Redis' password cannot be read: run this with sudo"

for node in ${SETTINGS[NODES]}; do
    case $(sentinel_state "${node#*=}") in
        silent) fail "the Sentinel of ${node%%=*} does not answer" "start it, or: sudo outrider node remove ${node%%=*}" ;;
        other) fail "the Sentinel of ${node%%=*} has another password than Redis" "give that password to the other Sentinels yourself" ;;
    esac
done
end_if_failed

# All can log in before the first one asks for it, so that they can elect a primary at every moment.
for change in give_sentinel_login demand_sentinel_login; do
    for node in ${SETTINGS[NODES]}; do
        if ! "$change" "${node#*=}"; then
            fail "the Sentinel of ${node%%=*} does not take the password" "read its log there: sudo docker logs bolabaden-sentinel-1; then run this again"
            exit 1
        fi
    done
done
ok "all Sentinels ask for Redis' password"
