#!/bin/bash
# Makes this host the node of a backup, at the backup's address or at another one. While another node of the fleet lives, type
# `sudo outrider restore FILE root@HOST` there instead: it brings the image along, runs this script, and tells all nodes.
#
#   ./restore.sh FILE [OPTION...]
#
#   --address ADDRESS          the host's private address; default: that of the backup if the host has it, else the host's only one
#   --public-address ADDRESS   for its DNS record, if the backup has a fixed one
#   --container NAME           with the profile beside: the container of the host's Traefik, where several run
#   --image NAME, --executable FILE, --build KIND, --set KEY=VALUE   as for bootstrap.sh
#   --downgrade                go on if the backup is of a newer version than these scripts
#   --no-start                 make the node's files, and start nothing
#   --dry-run                  check, and only say what would be done
#
# Exit codes: 0 done, 1 a check or a step failed: run it again, 2 bad usage, or refused.

# shellcheck disable=SC2004,SC2153 # the arrays are associative
set -euo pipefail

HERE=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
for part in messages settings files containers moving archive fleet/network; do
    # shellcheck source=/dev/null
    . "$HERE/lib/$part.sh"
done
FILE='' DRY=no START=yes
export RESTORES_BACKUP=yes

while [ $# -gt 0 ]; do
    # shellcheck disable=SC2034 # lib/bundle.sh reads DOWNGRADE
    case $1 in
        --*=*) set -- "$1" "${1%%=*}" "${1#*=}" "${@:2}" ;;
        --dry-run) DRY=yes ;;
        --no-start) START=no ;;
        --downgrade) DOWNGRADE=yes ;;
        --address | --public-address | --container | --image | --build | --set) take_option "${@:1:2}" && shift ;;
        --executable) take_executable "${2:-}" && shift ;;
        -h | --help) usage "${BASH_SOURCE[0]}" && exit ;;
        -*) die "unknown argument '$1'; see --help" ;;
        *)
            [ -z "$FILE" ] || die "one backup at a time: '$FILE' or '$1'"
            FILE=$1
            ;;
    esac
    shift
done
[ -n "$FILE" ] || die "which backup? For example: sudo $0 node1.tar.gz"
[ "$(id -u)" -eq 0 ] || die "must run as root: sudo $0 $FILE"
read_backup "$FILE"
FORMER=${BACKUP[NODE_ADDRESS]} NEW_PUBLIC_ADDRESS=${GIVEN[PUBLIC_ADDRESS]:-} LOST=''

own_address() {
    if has_address "$FORMER"; then
        echo "$FORMER"
    elif [ "$(private_addresses | wc -l)" = 1 ]; then
        private_addresses
    else
        die "this host does not have $FORMER, and no single other private address: give one by --address"
    fi
}

# The backup's settings count, but for the options and what follows from the address.
settle_restored() {
    local key
    for key in "${KEYS[@]}"; do SETTINGS[$key]=${BACKUP[$key]:-}; done
    # The new host's Docker may have another address.
    SETTINGS[DOCKER_ADDRESS]=''
    ADDRESS=${GIVEN[NODE_ADDRESS]:-$(own_address)}
    check_family "$FORMER" "$ADDRESS"
    if [ "$ADDRESS" != "$FORMER" ]; then follow_address "$FORMER" "$ADDRESS"; fi
    GIVEN[NODE]=${BACKUP[NODE]} GIVEN[NODE_ADDRESS]=$ADDRESS GIVEN[DOMAIN]=${BACKUP[DOMAIN]}
    GIVEN[NODES]=${GIVEN[NODES]:-$(with_address "${BACKUP[NODES]}" "${BACKUP[NODE]}" "$ADDRESS")}
    settle /dev/null no
    ETC=${SETTINGS[BOLABADEN_ETC]} STATE=${SETTINGS[BOLABADEN_STATE]}
    export BOLABADEN_ETC=$ETC BOLABADEN_STATE=$STATE
}

# `outrider restore` has brought the fleet's registry and secrets, which are newer than the backup's.
is_sent_by_fleet() { [ -e "$ETC/.brought" ]; }

# The living nodes have to trust the new address, and have a newer registry than the backup.
check_fleet_is_gone() {
    local node
    if [ "$ADDRESS" = "$FORMER" ] || is_sent_by_fleet || ! registry_travels; then return; fi
    for node in ${BACKUP[NODES]}; do
        if [ -z "$(why_unreachable "${node#*=}" 9180)" ]; then
            die "nothing was changed: ${node%%=*} answers at ${node#*=}. Type on a living node: sudo outrider restore FILE root@$ADDRESS"
        fi
    done
}

check_this_host() {
    local key options=()
    for key in "${KEYS[@]}"; do options+=(--set "$key=${SETTINGS[$key]}"); done
    # DNS=none, because the check would demand Cloudflare's token, which is still in the backup.
    "$HERE/bootstrap.sh" --check --no-input "${options[@]}" --set DNS=none
}

check_published() {
    LOST=$(lost_addresses "$FILE" has_address)
    check_public_address "$LOST" "$NEW_PUBLIC_ADDRESS"
}

# A host that has kept one public address is taken to have kept the other too.
republish() {
    local address
    if [ -z "$NEW_PUBLIC_ADDRESS" ] || published_addresses "$FILE" | grep -ixF -- "$NEW_PUBLIC_ADDRESS" >/dev/null; then return; fi
    rewrite "$WORK/etc/watcher.yaml" outrider_alone node publish "$NEW_PUBLIC_ADDRESS"
    for address in $LOST; do
        if same_family "$address" "$NEW_PUBLIC_ADDRESS"; then readdress_yaml "$WORK/etc/watcher.yaml" "$address" "$NEW_PUBLIC_ADDRESS"; fi
    done
}

# The owner's own files may mean something else by an address, so they are only named.
name_lost_addresses() {
    local address file
    for address in $LOST; do
        if ! same_family "$address" "$NEW_PUBLIC_ADDRESS" && ! grep -qwF -- "$address" "$ETC/watcher.yaml"; then
            warn "the lost host's $address is no longer published: add this host's to dns.address in $ETC/watcher.yaml"
        fi
    done
    for address in $FORMER $LOST; do
        if [ "$address" = "$NEW_PUBLIC_ADDRESS" ] || has_address "$address"; then continue; fi
        while IFS= read -r file; do
            warn "$file still has the lost host's $address: correct it, and run: sudo $BUNDLE/bootstrap.sh"
        done < <(grep -lswF -- "$address" "$ETC"/{traefik/traefik.yml,haproxy/base.cfg,watcher.yaml,compose.override.yaml})
    done
}

# A backup from before Redis has no such files, and bootstrap.sh makes them.
restores_redis() { has_profile redis && [ -e "$WORK/state/redis/redis.conf" ]; }

# With these files, a Redis that is switched on later would begin with the former fleet's primary.
leave_out_redis() {
    if has_profile redis || [[ ${BACKUP[PROFILES]} != *redis* ]]; then return; fi
    warn "${SETTINGS[NODE]} gets no Redis, so Redis' data stays in the backup"
    rm -rf "$WORK"/state/{redis,sentinel}
}

readdress_backup() {
    local file docker=${BACKUP[DOCKER_ADDRESS]:-none}
    if [[ $docker != @(none|"$FORMER"|"${SETTINGS[DOCKER_ADDRESS]}") ]] && has_docker_address; then
        readdress_yaml "$WORK/etc/watcher.yaml" "$docker" "${SETTINGS[DOCKER_ADDRESS]}"
        GIVEN[DOCKER_ADDRESS]=${SETTINGS[DOCKER_ADDRESS]}
    fi
    republish
    if restores_redis && { [ "$ADDRESS" != "$FORMER" ] || is_sent_by_fleet; }; then
        readdress_redis "$WORK/state" "$FORMER" "$ADDRESS" "${GIVEN[REDIS_PRIMARY]:-$ADDRESS}"
    fi
    if [ "$ADDRESS" = "$FORMER" ]; then return; fi
    # The last good registry has the former address.
    rm -rf "$WORK/state/outrider/registry"
    find "$WORK/etc" -type f -regextype posix-extended -regex '.*/etc/(watcher\.yaml|(services|registry/).*\.(ya?ml|json))' >"$WORK/files"
    while IFS= read -r file; do
        if grep -qiF -- "$FORMER" "$file"; then readdress_yaml "$file" "$FORMER" "$ADDRESS"; fi
    done <"$WORK/files"
}

# Outrider would otherwise take the containers that this host lacks for removed.
mark_as_restored() { # DIRECTORY
    local file
    rm -rf "$1"/restored{.json,-by,-from}
    mkdir -p "$1/restored-from"
    for file in "${SITE_FILES[@]}"; do
        if [ -e "$1/$file" ]; then mv "$1/$file" "$1/restored-from"; fi
    done
    if is_sent_by_fleet && [ -d "${FILE%/*}/restored-by" ]; then cp -r "${FILE%/*}/restored-by" "$1"; fi
    echo '{"pending": true}' >"$1/restored.json"
    chown -hR 65532:65532 "$1"/restored*
}

# node.env comes last: a host that has it is not unpacked to again.
unpack() {
    local part
    tar -C "$WORK" --numeric-owner -xpzf - <"$FILE"
    leave_out_redis
    if is_sent_by_fleet; then
        if restores_redis; then follow_redis_password "$WORK/state" "$WORK/etc/secrets/redis_password" "$ETC/secrets/redis_password"; fi
        rm -rf "$WORK/etc/registry" "$WORK"/state/outrider/{registry,distribution}
        (cd "$WORK/etc" && xargs -r -d '\n' rm -f --) <"$ETC/.brought"
    fi
    readdress_backup
    mark_as_restored "$WORK/state/outrider"
    node_env_with_options "$WORK/etc/node.env" >"$WORK/node.env"
    rm "$WORK/etc/node.env"
    mkdir -p "$ETC" "$STATE"
    # The cp -a of an older uutils loses the owner and mode of inner directories.
    for part in etc state; do
        find "$WORK/$part" -mindepth 1 -maxdepth 1 -printf '%P\0' | tar -C "$WORK/$part" --numeric-owner --null -T - -cf - |
            tar -C "${SETTINGS[BOLABADEN_${part^^}]}" --numeric-owner --keep-directory-symlink -xpf -
    done
    sha256sum <"$FILE" >"$STATE/.restored"
    install -m 644 "$WORK/node.env" "$ETC/node.env"
}

settle_restored
if [ -e "$ETC/node.env" ]; then
    [ "$(sha256sum <"$FILE")" = "$(cat "$STATE/.restored" 2>/dev/null)" ] ||
        die "nothing was changed: this host is a node already. To put the backup in its place, first run: sudo outrider uninstall"
    say "this backup is unpacked here already"
    LOST=$(lost_addresses "$FILE" has_address)
else
    check_sources
    check_fleet_is_gone
    check_this_host
    check_published
    say "$(if [ $DRY = yes ]; then echo would; else echo will; fi) restore ${SETTINGS[NODE]} at $ADDRESS from $FILE"
    if [ $DRY = yes ]; then exit; fi
    umask 022
    mkdir -p "${BUNDLE_HOME%/*}"
    WORK=$(mktemp -d "${BUNDLE_HOME%/*}/.restore-XXXXXX")
    draft_compose_env
    trap 'remove_compose_draft; rm -rf "$WORK"' EXIT
    trap 'say "stopped half-way: run this again, and it finishes what it began" >&2; exit 130' INT TERM
    if ! is_built; then
        must "Outrider's image cannot be had" build_images
        check_published
    fi
    must "the backup cannot be unpacked" unpack
fi
if [ $DRY = yes ]; then exit; fi
if [ $START = no ]; then
    "$HERE/bootstrap.sh" --no-input --no-start
    name_lost_addresses
    exit
fi
"$HERE/bootstrap.sh" --no-input
name_lost_addresses
say "${SETTINGS[NODE]} is restored; start your own containers again"
if [ "$ADDRESS" != "$FORMER" ] && ! registry_travels && [ "$(node_count)" -gt 1 ]; then
    say "write $ADDRESS in place of $FORMER into your services.yaml, and run on each other node: sudo $BUNDLE/bootstrap.sh --nodes '${SETTINGS[NODES]}'"
fi
