#!/bin/bash
# Makes this host a node: checks what it needs, says what it will do, makes directories, configuration and secrets, and starts what
# node.env says. Run it again whenever you like: what is as it should be is left alone. The node gets its own copy of these scripts in
# /var/lib/bolabaden/bundle, and needs no checkout afterwards.
#
#   ./bootstrap.sh [OPTION...]
#
# It asks for what it cannot find out. These options answer in advance, and are written into node.env:
#   --domain DOMAIN            the domain of your services
#   --email ADDRESS            your mail address for the certificate authority, whose terms you accept with it
#   --name NAME                this node's name; default: the host's name in that domain
#   --address ADDRESS          the private address at which other nodes reach it; default: the only one that it has
#   --public-address ADDRESS   for its DNS record, where CF_DNS_API_TOKEN is set; default: asked of two echo services
#   --public, --private        whether the internet reaches it, also by a forwarded port, a tunnel or a load balancer; no default
#   --profiles "edge redis"    what runs here: edge, redis, observability or logs; default: edge
#   --entry-points HTTP,HTTPS  the names that your labels give Traefik's entry points at ports 80 and 443; default: web,websecure
#   --beside                   keep the Traefik that runs on this host: docs/own-proxies.md#keep-your-own-traefik; the default on a new host that has one
#   --container NAME           that Traefik's container, where several run
#   --image NAME               a published image of outrider-edge, in place of a build
#   --build auto|native|jvm    how Outrider is built; default: auto, the best build that the host has room for: docs/reference/installer.md#builds
#   --authority URL            the directory of another ACME authority than Let's Encrypt
#   --nodes "NAME=ADDRESS ..." all nodes; `outrider node add` keeps this for you
#   --set KEY=VALUE            any other key of node.env.example
#
#   --executable FILE   Outrider's native executable from another machine, so that nothing is compiled here
#   --ca-file FILE      the roots of a private authority: that of its directory, and that of the certificates that it signs
#   --dry-run           only say what would be done
#   --check             only check the host
#   --downgrade         go on if the node has a newer version than these scripts
#   --no-input          ask nothing: what is not known is an error
#   --no-start          make and check everything, start nothing
#   --root DIR          make it all below DIR and start nothing: to look at it, or for an image of a host
#
# Exit codes: 0 the node is as it should be, 1 a check failed, 2 bad usage, or something that it cannot know.

# shellcheck disable=SC2034 # the files of lib read the options
set -euo pipefail

HERE=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
for part in messages settings files ownership merge secrets registry node host checks listeners containers defaults redis; do
    # shellcheck source=/dev/null
    . "$HERE/lib/$part.sh"
done
DRY=no INPUT=auto START=yes ONLY_CHECK=no CA_FILE=${CA_FILE:-}

while [ $# -gt 0 ]; do
    case $1 in
        --dry-run) DRY=yes ;;
        --check) ONLY_CHECK=yes DRY=yes ;;
        --ca-file)
            grep -qs 'BEGIN CERTIFICATE' "${2:-/dev/null}" || die "--ca-file wants a file with certificates in PEM"
            CA_FILE=$2
            shift
            ;;
        --executable)
            take_executable "${2:-}"
            shift
            ;;
        --beside) take_option --profiles beside ;;
        --public) take_option --set PUBLIC=yes ;;
        --private) take_option --set PUBLIC=no ;;
        --downgrade) DOWNGRADE=yes ;;
        --no-input) INPUT=no ;;
        --no-start) START=no ;;
        --root)
            [ $# -ge 2 ] || die "--root wants a directory"
            ROOT=$(readlink -m "$2") START=no
            shift
            ;;
        -h | --help)
            usage "${BASH_SOURCE[0]}"
            exit
            ;;
        --*=*) set -- "$1" "${1%%=*}" "${1#*=}" "${@:2}" ;;
        *)
            take_option "${@:1:2}" || die "unknown argument '$1'; see --help"
            shift
            ;;
    esac
    shift
done
if [ $INPUT = auto ]; then
    INPUT=no
    if [ -t 0 ] && [ -t 1 ]; then INPUT=yes; fi
fi

# Two runs at once would remove each other's Traefik. An earlier run may still be going: a Ctrl-C of `outrider node add` does not stop the
# run that it started over ssh.
wait_for_other_runs() {
    local directory=${ENV_FILE%/*}/secrets
    if [ ! -d "$directory" ] || ! command -v flock >/dev/null; then return; fi
    exec 7<"$directory"
    if ! flock -n 7; then
        say "waiting for another bootstrap.sh on this host to end"
        flock 7
    fi
}

make_all() {
    CHANGES=()
    make_directories
    make_secrets
    make_files
    make_host_files
    make_guard
}

say_files() {
    local etc=${SETTINGS[BOLABADEN_ETC]} state=${SETTINGS[BOLABADEN_STATE]} change
    if [ ${#CHANGES[@]} -eq 0 ]; then return; fi
    if [ ${#CHANGES[@]} -le 12 ]; then
        step "change what is not as it should be:"
        printf '         %s\n' "${CHANGES[@]}"
        return
    fi
    step "make ${#CHANGES[@]} files and directories: configuration in $ROOT$etc, data in $ROOT$state, and"
    for change in "${CHANGES[@]}"; do
        if [[ $change != "$ROOT$etc"* && $change != "$ROOT$state"* ]]; then echo "         $change"; fi
    done
}

say_containers() {
    local action services image missing=''
    for image in $(compose config --images | sort -u); do
        if [[ $image != outrider-* ]] && ! has_image "$image"; then missing+=" ${image#docker.io/}"; fi
    done
    if [ -n "$missing" ]; then step "pull the images${missing//library\//}"; fi
    if runs_outrider && ! is_built; then step "$(how_to_get_image)"; fi
    for action in start replace restart reload; do
        services=$(planned $action)
        if [ -n "$services" ]; then step "$action $services"; fi
    done
    if [[ ${PLANNED[traefik]:-} =~ ^re(place|start)$ ]]; then say "     Traefik starts anew: $(traefik_restart_cost)"; fi
    if renames_for_outrider; then say "     Outrider stops meanwhile, and then writes its files anew by 'outrider render --overwrite'"; fi
    if [ "${PLANNED[haproxy]:-}" = replace ]; then say "     HAProxy starts anew: connections to databases and WebSockets to other nodes end"; fi
    if [[ " $(planned replace) " == *" redis "* ]]; then
        say "     Redis on this node is down for some seconds; in a fleet, upgrade.sh first moves the primary to another node"
    fi
}

# Prints what make_all and start_containers would do, and changes nothing.
plan() {
    remember_unfinished
    WRITE=no make_all
    check_entry_points
    end_if_failed
    WRITE=no finish_renaming
    if [ $START = yes ]; then
        if must_load_guard; then changed "the firewall rules against forged client addresses"; fi
        draft_compose_env
        if ! plan_containers; then
            remove_compose_draft
            die "nothing was changed: docker compose rejects compose.yaml with your compose.override.yaml, see above"
        fi
        check_relative_paths
        plan_reloads
        if is_beside; then plan_beside; fi
    fi
    if [ ${#CHANGES[@]} -eq 0 ] && [ -z "$(planned start)$(planned replace)$(planned restart)$(planned reload)" ]; then
        say "all is as it should be: there is nothing to do"
    else
        say "$(if [ $DRY = yes ]; then echo would; else echo will; fi) do this, in this order:"
        say_files
        if [ $START = yes ]; then say_containers; fi
    fi
    if [ $START = yes ]; then remove_compose_draft; fi
}

get_image() { if runs_outrider && ! is_built; then must "Outrider's image cannot be had, and what runs goes on" build_images; fi; }

get_image_before_files() {
    draft_compose_env
    trap remove_compose_draft EXIT
    get_image
    remove_compose_draft
    trap - EXIT
}

# The plan depends on the owner's edits, which only this version's Outrider can merge. With --root, that is the checkout's.
get_outrider_for_edits() {
    if ! runs_outrider || ! needs_outrider; then return; fi
    if [ -n "$ROOT" ]; then OUTRIDER=${OUTRIDER:-${OUTRIDER_EXECUTABLE:-$HERE/../outrider}}; fi
    if has_outrider; then return; fi
    if [ $DRY = yes ]; then
        say "this version's Outrider is not here yet, so only the real run can merge and check your edits of the proxies' files"
    elif [ -n "$ROOT" ]; then
        die "nothing was changed: the files below $ROOT have changed, and only Outrider can merge that. Give --executable FILE"
    else
        say "will first $(how_to_get_image), because Outrider checks the proxies' files"
        get_image_before_files
        look
    fi
}

# Only the new version knows its defaults, so a node that has an Outrider gets the image before any of its files change.
check_new_defaults() {
    if [ $DRY = no ] && replaces_outrider; then get_image_before_files; fi
    note_affected_here
    refuse_affected
}

where_to_look() {
    local etc=${SETTINGS[BOLABADEN_ETC]}
    say "where to look:"
    if runs_outrider; then
        if discovers; then echo "    labels      containers with Traefik's labels are served by every node; sudo outrider discovered lists them"; fi
        if registry_travels; then echo "    more hosts  sudo outrider node add root@HOST"; fi
        echo "    services    $etc/services.yaml: what you add there is live a moment later; sudo outrider lint checks it"
        echo "    status      sudo outrider status, or http://$(before_port "${SETTINGS[NODE_ADDRESS]}"):9180/"
        if watcher_has secrets/status_token; then echo "    its login   any user name, and as the password: sudo cat $etc/secrets/status_token"; fi
    fi
    if has_profile observability; then
        echo "    Grafana     http://127.0.0.1:3000/ on this host, as admin; sudo cat $etc/secrets/grafana_password"
    fi
    if is_beside; then echo "    its log     sudo docker logs bolabaden-outrider-1"; fi
    if has_bundled_containers; then echo "    containers  cd $BUNDLE && sudo docker compose ps; sudo docker compose logs SERVICE"; fi
    echo "    settings    $ENV_FILE; after a change: sudo $BUNDLE/bootstrap.sh"
}

if [ -z "$ROOT" ]; then BOLABADEN_ETC=${BOLABADEN_ETC:-$(installed_etc)}; fi
ENV_FILE=$ROOT${BOLABADEN_ETC:-/etc/bolabaden}/node.env
if [ -z "$ROOT" ] && [ $DRY = no ] && [ "$(id -u)" -ne 0 ]; then die "must run as root, or be given --dry-run or --root DIR"; fi
prefer_own_traefik "$ENV_FILE"
if [ -z "$ROOT" ] && [ $DRY = no ]; then wait_for_other_runs; fi
settle "$ENV_FILE" $INPUT
check_version
check_directories
check_kind_of_node
check_orderer
check_features
if [ $ONLY_CHECK = no ]; then settle_public $INPUT; fi
if [ $ONLY_CHECK = no ]; then know_shared_secrets $INPUT; fi
say "node ${SETTINGS[NODE]} at ${SETTINGS[NODE_ADDRESS]}, one of $(node_count), profiles ${SETTINGS[PROFILES]}"
advise_on_public_addresses
for part in openssl tar diff; do
    command -v $part >/dev/null || die "no program $part: install the package ${part/diff/diffutils} with apt or dnf"
done
if [ -z "$ROOT" ]; then
    if [ $ONLY_CHECK = no ]; then check_sources; fi
    look
    check_host
    check_own_traefik
    end_if_failed
fi
if [ $ONLY_CHECK = yes ]; then exit; fi
if has_profile redis; then advise_on_redis; fi
# Without this trap, Ctrl-C would end only the current child process, and the script would go on.
if [ $DRY = no ]; then trap 'say "stopped half-way: run this again, and it finishes what it began" >&2; exit 130' INT TERM; fi
if [ $DRY = yes ]; then say_if_unparsed "$(etc_so_far)/watcher.yaml"; fi
get_outrider_for_edits
plan
if [ $START = yes ] && [ "${UPGRADE_CHECKS_DEFAULTS:-no}" = no ]; then check_new_defaults; fi
if [ $DRY = no ]; then
    if [ ${#CHANGES[@]} -gt 0 ]; then WRITE=yes make_all; fi
    if [ $START = no ] && ! running_here traefik; then WRITE=yes finish_renaming; fi
    if [ $START = yes ]; then
        COMPOSE_ENV=${SETTINGS[BOLABADEN_ETC]}/.env
        get_image
        pull_missing_pins "$(pinned_images)"
        load_guard
        must "the containers are not all as they should be" start_containers
        # The rules depend on Traefik's network, which may be known only now.
        look
        WRITE=yes make_guard
        load_guard
        rm -f "$(unfinished)"
        remember_loaded
        "$HERE/check-firewall.sh" "${SETTINGS[DOCKER_ADDRESS]}" "${SETTINGS[BOLABADEN_ETC]}" || warn "the firewall cannot be read"
        if has_profile redis; then must "Redis or its Sentinel does not take a setting" tell_running_redis; fi
        if runs_outrider; then outrider_here status || true; fi
        advise_on_guard
    fi
fi
advise_on_registry
advise_on_address
if [ $DRY = no ]; then advise_on_options; fi
if [ $START = yes ]; then advise_on_containers; fi
if [ $DRY = no ] && [ $START = yes ]; then where_to_look; fi
advise_on_own_traefik
