#!/bin/bash
# Gives all nodes the firewall rules that keep containers from forging a client's address. Run it once, on any node, when all nodes have this
# release. It runs `bootstrap.sh --set ADDRESS_GUARD=yes` on each node, by ssh. The rules restart nothing and refuse no connection.
#
#   ./guard-addresses.sh
#
# Exit codes: 0 all nodes have the rules, 1 a node lacks them, 2 bad usage.
set -euo pipefail

HERE=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
for part in messages settings files containers fleet/ssh fleet/members; do
    # shellcheck source=/dev/null
    . "$HERE/lib/$part.sh"
done
case ${1:-} in
    '') ;;
    -h | --help) usage "${BASH_SOURCE[0]}" && exit ;;
    *) die "unknown argument '$1'; see --help" ;;
esac
[ $EUID -eq 0 ] || die "must run as root: run this with sudo"
ENV_FILE=${BOLABADEN_ETC:-$(installed_etc)}/node.env
[ -r "$ENV_FILE" ] || die "this host is not a node: $ENV_FILE cannot be read"
settle "$ENV_FILE" no
lock_fleet
begin_work

is_self() { [ "${1%%=*}" = "${SETTINGS[NODE]}" ]; } # NAME=ADDRESS

run_on() { if is_self "$1"; then "${@:2}"; else on "$(target_of "$1")" "${@:2}"; fi </dev/null; } # NAME=ADDRESS WORD...

TURN_ON=("$BUNDLE/bootstrap.sh" --no-input --set ADDRESS_GUARD=yes)
for node in ${SETTINGS[NODES]}; do
    if ! is_self "$node" && ! reach "$node"; then
        fail "ssh cannot connect to ${node%%=*}: $(why_no_connection)" "run this again later, or run there: sudo ${TURN_ON[*]}"
    elif ! run_on "$node" test -e "$BUNDLE/check-guard.sh"; then
        fail "${node%%=*} has an earlier release" "sudo outrider upgrade, then run this again"
    elif ! run_on "$node" "${TURN_ON[@]}" &>"$WORK/said"; then
        tail -n 6 "$WORK/said" | said_by "${node%%=*}" >&2
        fail "bootstrap.sh fails on ${node%%=*}, see above" "fix that, and run this again"
    elif ! run_on "$node" "$BUNDLE/check-guard.sh" all; then
        fail "${node%%=*} is not fully protected" "follow the warning above on that node"
    else
        ok "${node%%=*} has the rules"
    fi
done
[ "$FAILED" -eq 0 ]
