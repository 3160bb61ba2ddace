# shellcheck shell=bash
# Plans and applies the changes to images and containers. Sourced by all scripts of the bundle.

# Ignore Compose settings that the user has exported for other projects.
unset COMPOSE_FILE COMPOSE_PROFILES COMPOSE_PROJECT_NAME

# shellcheck source=/dev/null
. "${BASH_SOURCE[0]%/*}/images.sh"
# shellcheck source=/dev/null
. "${BASH_SOURCE[0]%/*}/overrides.sh"

# Prints a Compose file that gives Traefik the names of the host's /etc/hosts. Docker copies that file only for a container without
# extra_hosts. Lists that block names by 0.0.0.0 are left out.
compose_hosts() {
    echo "# Made by bootstrap.sh of /etc/hosts: change that one, and run bootstrap.sh."
    { cat "$ROOT/etc/hosts" 2>/dev/null || true; } | awk '
        { sub(/[#\r].*/, "") }
        $1 !~ /^([1-9][0-9]*(\.(0|[1-9][0-9]*))+|[0-9A-Fa-f]*:[0-9A-Fa-f:]*[0-9A-Fa-f])$/ { next }
        { for (i = 2; i <= NF; i++) {
              if ($i !~ /^[A-Za-z0-9._-]+$/ || $i ~ /^(localhost$|ip6-|host\.(docker|containers)\.internal$)/ || seen[$i, $1]++) continue
              list = list "\n      - \"" $i ":" $1 "\""
        } }
        END { print "services:\n  traefik:\n    extra_hosts:" (list ? list : " []") }'
}

# Points COMPOSE_ENV at temporary files, for the time before the node's own are written.
draft_compose_env() {
    COMPOSE_ENV=$(mktemp)
    (umask 077 && set -C && compose_hosts >"$COMPOSE_ENV.yaml")
    compose_env "$COMPOSE_ENV.yaml" >"$COMPOSE_ENV"
}

remove_compose_draft() { rm -f "$COMPOSE_ENV" "$COMPOSE_ENV.yaml"; }

# Prints the .env file for docker compose. The .env in the node's copy of the scripts is a link to that file.
compose_env() { # FILE OF compose_hosts
    local key files=compose.yaml:$1 profiles=${SETTINGS[PROFILES]// /,}
    if [ -e "$(own_override)" ]; then files+=:$(own_override); fi
    echo "# For docker compose, made by bootstrap.sh of node.env: change that one, and run bootstrap.sh."
    if discovers && has_profile edge; then profiles+=,discovery; fi
    if shares_loki; then profiles+=,loki-gate; fi
    echo "COMPOSE_PROFILES=$profiles"
    echo "COMPOSE_FILE=$files"
    for key in NODE NODE_ADDRESS LOKI_URL BOLABADEN_ETC BOLABADEN_STATE; do echo "$key=${SETTINGS[$key]}"; done
}

compose() { (cd "$HERE" && docker compose --env-file "$COMPOSE_ENV" "$@"); }

outrider_here() { # ARGUMENT...
    if is_beside; then docker exec bolabaden-outrider-1 outrider "$@"; else compose exec -T outrider outrider "$@"; fi
}

# The bundle's containers at the last call of `look`, newest first: ID SERVICE STATE HASH IMAGE NAME STATUS. The list is cached, because
# each call of Docker takes a second on a busy host.
SEEN=''
look() {
    SEEN=$(labelled com.docker.compose.project=bolabaden | of_bundle yes; if is_beside; then labelled "$BESIDE_LABEL" | cut -d '|' -f 1; fi)
}

# Prints the fields of SEEN, and after a | the directory from which Compose has started the container.
labelled() { # LABEL
    local fields='{{.ID}} {{.Label "com.docker.compose.service"}} {{.State}} {{.Label "com.docker.compose.config-hash"}} {{.Image}} {{.Names}}'
    docker ps -a --filter "label=$1" --filter label=com.docker.compose.oneoff=False \
        --format "$fields"' {{.Status}}|{{.Label "com.docker.compose.project.working_dir"}}' 2>/dev/null || true
}

# Keeps the containers that were started from a copy of these scripts, or with `no` the others: the owner's project may have the same name.
of_bundle() { # yes|no
    local container directory ours
    while IFS='|' read -r container directory; do
        ours=no
        if [[ -z $directory || $directory == */helm-free-deploy || -e $directory/outrider/command.in ]]; then ours=yes; fi
        if [ $ours = "$1" ]; then echo "$container"; fi
    done
}

containers_of() { # SERVICE [STATE]
    awk -v service="$1" -v state="${2:-}" '$2 == service && (state == "" || $3 == state) { print $1 }' <<<"$SEEN"
}

# Prints the id of the container that serves. An interrupted run may have left a second one: newer and not ready, or older and stopping.
container_of() { # SERVICE
    awk -v service="$1" '
        $2 != service { next }
        !any { any = $1 }
        $3 == "running" { running = $1 }
        /\(healthy\)$/ && !healthy { healthy = $1 }
        END { print healthy ? healthy : running ? running : any }' <<<"$SEEN"
}

seen() { # CONTAINER FIELD
    awk -v container="${1:-none}" -v field="$2" '$1 == container "" { print $field }' <<<"$SEEN"
}

running_here() { # SERVICE
    [ "$(seen "$(container_of "$1")" 3)" = running ]
}

property() { # CONTAINER FORMAT
    docker inspect -f "$2" "${1:-none}" 2>/dev/null || true
}

# The planned action for each service's container: start, replace, restart, reload or leave.
declare -A PLANNED=()
SERVICES=()
plan_containers() {
    local hashes service hash container
    if ! has_bundled_containers; then return; fi
    hashes=$(compose config --hash '*') || return
    while read -r service hash; do
        SERVICES+=("$service")
        container=$(container_of "$service")
        if [ -z "$container" ]; then
            PLANNED[$service]=start
        # Docker shows the image's id in place of its tag once the tag has moved to another image.
        elif [ "$(seen "$container" 4)" != "$hash" ] || [[ $(seen "$container" 5) =~ ^(sha256:)?[0-9a-f]{12,}$ ]]; then
            PLANNED[$service]=replace
        elif running_here "$service"; then
            PLANNED[$service]=leave
        else
            PLANNED[$service]=start
        fi
    done <<<"$hashes"
    if [ "${PLANNED[outrider]:-}" = leave ] && ! is_built; then PLANNED[outrider]=replace; fi
}

# Warns of running containers that PROFILES does not include. Like Compose, it leaves them running: the owner may have started them.
advise_on_containers() {
    local service state name
    while read -r _ service state _ _ name _; do
        if [ "$state" = running ] && [ -z "${PLANNED[$service]:-}" ]; then
            warn "$name runs, though PROFILES does not have $service: add its profile to $ENV_FILE, or sudo docker rm -f $name"
        fi
    done <<<"$SEEN"
}

# Prints the services for which ACTION is planned, including the owner's services from compose.override.yaml.
planned() { # ACTION
    local service found=()
    for service in "${SERVICES[@]}"; do
        if [ "${PLANNED[$service]:-}" = "$1" ]; then found+=("$service"); fi
    done
    echo "${found[*]}"
}

# Plans a restart or reload for each running service whose files have changed, if it does not reread them by itself.
plan_reloads() {
    local etc=${SETTINGS[BOLABADEN_ETC]} service
    for service in "${!PLANNED[@]}"; do
        if [ "${PLANNED[$service]}" != leave ]; then continue; fi
        case $service in
            traefik) if is_merged_anew traefik.yml || touched "$etc/traefik/traefik.yml" || touched "$etc/secrets/cf_api_token"; then PLANNED[traefik]=restart; fi ;;
            outrider) if touched "$etc/secrets/redis_password" || touched "$etc/secrets/status_token"; then PLANNED[outrider]=restart; fi ;;
            haproxy) if is_merged_anew base.cfg || touched "$etc/haproxy/base.cfg"; then PLANNED[haproxy]=reload; fi ;;
            prometheus) if touched "$etc/prometheus/"; then PLANNED[prometheus]=reload; fi ;;
            grafana) if touched "$etc/grafana/provisioning/datasources/"; then PLANNED[grafana]=restart; fi ;;
            loki) if touched "$etc/loki/loki.yaml"; then PLANNED[loki]=restart; fi ;;
            loki-gate | alloy-filter) if touched "$etc/${service%-*}/haproxy.cfg"; then PLANNED[$service]=restart; fi ;;
            alloy | docker-filter) if touched "$etc/$service/"; then PLANNED[$service]=restart; fi ;;
        esac
    done
}

# Sends the reload signal from inside the container. Never use `docker kill` or `compose kill`: after any signal, Docker counts the
# container as stopped by hand, and does not restart it after a crash.
reload() { # SERVICE
    local signal=HUP
    if [ "$1" = haproxy ]; then signal=USR2; fi
    compose exec -T "$1" sh -c "kill -$signal 1"
}

traefik_restart_cost() { echo "no client is refused, but open WebSockets and long downloads end"; }

# Replaces a proxy. The new container listens before the old one stops, so that no client is refused. A Traefik that cannot share its
# ports has to stop first.
roll() { # SERVICE
    local old new pid ports exit=0
    old=$(container_of "$1")
    pid=$(property "$old" '{{.State.Pid}}')
    if [ "$1" = traefik ]; then
        share_listeners "$pid"
        readarray -t ports < <(traefik_ports)
        # Visitors stay with the old Traefik until the new one is ready. The health check on port 8082 has to reach the new one.
        prefer_listener 0 "$pid" "${ports[@]}"
        prefer_listener 1 "$pid" 8082
    fi
    compose up -d --no-deps --no-recreate --scale "$1=2" "$1" || exit=$?
    look
    new=$(containers_of "$1" | head -n 1)
    # compose.override.yaml may take the proxy off the host's network. A second container then cannot publish the same ports.
    if [ "$new" != "$old" ] && [ "$(seen "$new" 3)" = created ]; then
        docker rm "$new" >/dev/null
        new=$old
    elif [ $exit -ne 0 ]; then
        fail "no second $1 can be started, and the old one keeps running" "see why above, then run this again"
        return 1
    fi
    if [ "$new" = "$old" ]; then
        if [ "${PLANNED[$1]}" = restart ]; then docker restart "$old" >/dev/null; fi
        return
    fi
    if ! wait_for_health "$new" && ! take_ports "$old" "$new"; then
        docker logs --tail 5 "$new" || true
        docker rm -f "$new" >/dev/null
        docker start "$old" >/dev/null
        fail "the new $1 does not start, and the old one keeps running" "see its log above, then run this again"
        return 1
    fi
    keep_only "$1" "$new"
}

# Stops the old container if it holds the port that the new one lacks. That would not help if another program holds it.
take_ports() { # OLD NEW
    local error
    error=$(docker logs "$2" 2>&1 | grep -i 'address already in use' | tail -n 1) || return
    if [[ $error =~ listen\ (tcp|udp)\ [^\ ]*:([0-9]+): ]]; then
        is_own "$(ss -Hlnp "--${BASH_REMATCH[1]}" "sport = :${BASH_REMATCH[2]}" | sed -n 1p)" traefik || return
        warn "the running Traefik cannot share its ports (reusePort), so it stops first: clients are refused for some seconds"
    fi
    docker stop "$1" >/dev/null && docker restart "$2" >/dev/null && wait_for_health "$2"
}

wait_for_health() { # CONTAINER
    local waited restarts
    restarts=$(property "$1" '{{.RestartCount}}')
    for ((waited = 0; waited < 60; waited++)); do
        case $(property "$1" '{{.State.Health.Status}} {{.RestartCount}}') in
            "healthy $restarts") return 0 ;;
            *" $restarts") sleep 0.5 ;;
            *) return 1 ;;
        esac
    done
    return 1
}

# Removes the service's other containers, and renames this one to bolabaden-SERVICE-1.
keep_only() { # SERVICE CONTAINER
    local running container ports
    running=$(containers_of "$1" running)
    if [ "$1" = traefik ] && [ "$(wc -w <<<"$running")" -gt 1 ]; then
        readarray -t ports < <(traefik_ports)
        # The containers listed after this one are older, so their count is this one's listener number.
        prefer_listener "$(sed "0,/$2/d" <<<"$running" | wc -w)" "$(property "$2" '{{.State.Pid}}')" "${ports[@]}"
        # Give clients that have just connected to another container time to send their first request.
        sleep 1
    fi
    for container in $(containers_of "$1"); do
        if [ "$container" = "$2" ]; then continue; fi
        if ! docker stop "$container" >/dev/null || ! docker rm "$container" >/dev/null; then
            fail "the old $1 does not end" "sudo docker rm -f $container, then run this again"
            return 1
        fi
    done
    if [[ $(seen "$2" 6) =~ ^bolabaden-$1-([2-9]|[0-9]{2,})$ ]]; then docker rename "$2" "bolabaden-$1-1"; fi
}

# Retries `compose up`, which fails at once on an unhealthy container. A container may be unhealthy only because its health checks timed out
# while the host built an image.
up_until_healthy() {
    local until=$((SECONDS + 180))
    while ! compose up -d --remove-orphans --wait --wait-timeout $((until - SECONDS)); do
        look
        if ! grep -q '(unhealthy)$' <<<"$SEEN" || [ $((until - SECONDS)) -lt 20 ]; then return 1; fi
        say "waiting for the next health check of $(awk '/\(unhealthy\)$/ { printf "%s ", $2 }' <<<"$SEEN")"
        sleep 10
    done
}

# Outrider starts again also if the new Traefik fails.
roll_to_new_names() {
    local outrider exit=0
    outrider=$(container_of outrider)
    if [ -n "$outrider" ]; then docker stop "$outrider" >/dev/null; fi
    give_routers_both_names
    if roll traefik; then WRITE=yes finish_renaming; else exit=1; fi
    if [ -n "$outrider" ]; then docker restart "$outrider" >/dev/null; fi
    return_routers
    return $exit
}

# Outrider takes the file of give_routers_both_names for edited by hand, and would not write it again.
return_routers() {
    local until=$((SECONDS + 120))
    until outrider_here status --live &>/dev/null </dev/null || [ $SECONDS -ge $until ]; do sleep 1; done
    outrider_here render --overwrite >/dev/null </dev/null || warn "Outrider may not update its routers yet: sudo outrider render --overwrite"
}

# Traefik reads all containers whenever one starts or ends, and drops the routers of those that it cannot read. So the filter ends
# while no other container does.
renew_filter() {
    case ${PLANNED[docker-filter]:-} in
        restart) compose restart docker-filter ;;
        replace) if running_here docker-filter; then compose up -d --no-deps docker-filter; fi ;;
    esac
}

start_containers() {
    local service before=$FAILED
    if is_beside; then start_beside; fi
    if ! has_bundled_containers; then return; fi
    look
    renew_filter
    for service in traefik haproxy; do
        # An interrupted run may have left extra containers of this service.
        if running_here "$service"; then keep_only "$service" "$(container_of "$service")"; fi
        if [[ ! ${PLANNED[$service]:-} =~ ^re(place|start)$ ]] || ! running_here "$service"; then continue; fi
        if [ "$service" = traefik ] && renames_for_outrider; then roll_to_new_names; else roll "$service"; fi
    done
    WRITE=yes finish_renaming
    if ! up_until_healthy; then
        for service in "${SERVICES[@]}"; do
            if [[ $(grep "^$(container_of "$service") " <<<"$SEEN") =~ \ running\ .*(unhealthy|starting)\)$ ]] || ! running_here "$service"; then
                fail "$service is not healthy" "see why: cd $BUNDLE && docker compose logs --tail 20 $service; then run this again"
            fi
        done
        if [ "$FAILED" -eq "$before" ]; then fail "docker compose does not start all" "see why above, then run this again"; fi
        return 1
    fi
    for service in $(planned restart); do
        if [[ ! $service =~ ^(traefik|docker-filter)$ ]]; then compose restart "$service"; fi
    done
    for service in $(planned reload); do reload "$service"; done
}
