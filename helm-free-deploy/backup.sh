#!/bin/bash
# Writes this node's settings, secrets, registry, certificates and history, and the data of its Redis, to one file. The node goes on serving.
#
#   outrider backup FILE   a gzipped tar that only root may read; with - it goes to standard output
#
# The file has the fleet's secrets and the keys of all sites. It lacks your own containers, and the data of Prometheus, Loki and Grafana.
# Exit codes: 0 done, 1 a step failed, 2 bad usage.
set -euo pipefail

HERE=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
for part in messages settings files containers archive; do
    # shellcheck source=/dev/null
    . "$HERE/lib/$part.sh"
done
ENV_FILE=${BOLABADEN_ETC:-/etc/bolabaden}/node.env

case ${1:-} in -h | --help) usage "${BASH_SOURCE[0]}" && exit ;; esac
[[ $# -eq 1 && $1 != -?* && -n $1 ]] || die "expected one file, such as: sudo outrider backup /root/node.tar.gz"
[ "$(id -u)" -eq 0 ] || die "must run as root: sudo outrider backup $1"
[ -r "$ENV_FILE" ] || die "this host is not a node: there is no $ENV_FILE"
settle "$ENV_FILE" no
ETC=${SETTINGS[BOLABADEN_ETC]} STATE=${SETTINGS[BOLABADEN_STATE]} FILE=$1
if [ "$FILE" = - ]; then
    [ ! -t 1 ] || die "standard output is a terminal, expected a pipe or a file"
else
    [[ -d $(dirname -- "$FILE") && (! -e $FILE || -f $FILE) ]] || die "$FILE cannot be written, expected a file in a directory that exists"
    [[ $(readlink -m -- "$FILE") != "$(readlink -m "$ETC")"/* ]] || die "$FILE would be in the next backup, expected a file outside $ETC"
fi
umask 077
WORK=$(mktemp -d "$(if [ "$FILE" = - ]; then echo "$STATE"; else readlink -f -- "$(dirname -- "$FILE")"; fi)/.backup-XXXXXX")
trap 'rm -rf "$WORK"' EXIT
trap 'exit 130' INT TERM

settings() {
    local key
    echo "VERSION=$(version_of "$HERE")"
    for key in "${KEYS[@]}"; do echo "$key=${SETTINGS[$key]}"; done
}

# The proxies' files that Outrider writes are of this address and this moment. The restored node writes them anew.
rendered_files() (
    cd "$ETC" || exit
    printf './%s\n' .brought closed-ports
    find -H ./traefik/dynamic ./haproxy/conf.d ! -type d -uid 65532
    find -H ./beside/routes "${OUTRIDERS_FILES[@]}" 2>/dev/null || true
)

# What the node has seen of backends, peers and drains is left out too, because it is no longer true at a restore.
lasting_state() {
    local part
    for part in made outrider/{certificates,history,registry,distribution} redis sentinel; do
        if [ -d "$STATE/$part" ]; then echo "$part/."; fi
    done
    for part in traefik/acme.json "${SITE_FILES[@]/#/outrider/}"; do
        if [ -e "$STATE/$part" ]; then echo "$part"; fi
    done
}

redis_manifest() { cat "$STATE"/redis/appendonlydir/*.manifest 2>/dev/null || true; }

# tar's exit code 1 means that a file has changed meanwhile, as Redis' log does all the time. Redis can load that log cut at any place, but
# not the files of two generations, so the archive is made again if Redis has begun another one.
pack() {
    local manifest state exit
    settings >"$WORK/backup.env"
    rendered_files >"$WORK/excluded"
    readarray -t state < <(lasting_state)
    for _ in 1 2 3; do
        manifest=$(redis_manifest) exit=0
        tar -czf "$WORK/archive" --numeric-owner --warning=no-file-{changed,removed,ignored} --no-wildcards --anchored -X "$WORK/excluded" \
            --transform 's,^[^.],state/&,S' --transform 's,^\.,etc,S' --transform 's,^state/backup\.env$,backup.env,S' \
            -C "$WORK" backup.env -C "$ETC" . -C "$STATE" "${state[@]}" || exit=$?
        if [ "$manifest" = "$(redis_manifest)" ]; then return $((exit > 1)); fi
    done
    echo "backup: Redis has rewritten its files during each of three tries" >&2
    return 1
}

must "the backup is not written" pack
if [ "$FILE" = - ]; then
    cat "$WORK/archive"
else
    sync "$WORK/archive"
    mv -- "$WORK/archive" "$FILE"
    say "$FILE has ${SETTINGS[NODE]} with the fleet's secrets and keys; copy it to a safe place off this host"
fi
