# shellcheck shell=bash disable=SC2004 # PLANNED is associative
# The containers of the profile beside. They are started in the Compose project of the owner's Traefik, so that his own `docker compose up`
# finds them once he has included their file. Sourced by beside.sh.

BESIDE_LABEL=org.bolabaden.outrider.beside
BESIDE_SERVICES=(outrider outrider-haproxy outrider-docker-filter)

beside_project() { if [ -n "$(traefiks_compose_files)" ]; then fact PROJECT; else echo bolabaden-beside; fi; }

# To Compose the owner's containers are orphans here. Never give it --remove-orphans or `down`.
compose_beside() {
    COMPOSE_IGNORE_ORPHANS=true COMPOSE_REMOVE_ORPHANS=false \
        docker compose --env-file /dev/null -p "$(beside_project)" -f "$(beside_home)/compose.yaml" "$@" </dev/null
}

# Compose would replace a container of the owner's that has the name of one of these services.
check_service_names() {
    local service
    for service in $(docker ps -a --filter "label=com.docker.compose.project=$(beside_project)" \
        --format "{{.Label \"com.docker.compose.service\"}}{{.Label \"$BESIDE_LABEL\" | printf \":%s\"}}"); do
        if [[ $service == *: && " ${BESIDE_SERVICES[*]} " == *" ${service%:} "* ]]; then
            fail "your Compose project $(beside_project) has a service ${service%:} of its own" "remove it and its container, or rename it"
        fi
    done
}

# Returns 1 if Outrider cannot be set up beside this Traefik.
check_beside() {
    local before=$FAILED
    if ! know_traefik; then
        fail "it is unknown what your Traefik needs" "see the line above, then run this again"
    else
        check_traefiks_directory
        check_service_names
    fi
    [ "$FAILED" -eq "$before" ]
}

plan_beside() {
    local service
    for service in "${BESIDE_SERVICES[@]}"; do
        SERVICES+=("$service")
        if ! running_here "$service"; then PLANNED[$service]=start; else PLANNED[$service]=leave; fi
    done
    if [ "${PLANNED[outrider]}" = leave ] && { ! is_built || touched "$(beside_home)/compose.yaml" || has_older_image outrider; }; then
        PLANNED[outrider]=replace
    fi
}

has_older_image() { [[ $(seen "$(container_of "$1")" 5) =~ ^(sha256:)?[0-9a-f]{12,}$ ]]; } # SERVICE

# The containers have fixed names, so those of another project have to go first.
leave_former_project() {
    local container project
    while read -r container project; do
        if [ "$project" != "$(beside_project)" ]; then docker rm -f "$container" >/dev/null; fi
    done < <(docker ps -a --filter "label=$BESIDE_LABEL" --filter label=com.docker.compose.oneoff=False \
        --format '{{.ID}} {{.Label "com.docker.compose.project"}}')
}

start_beside() {
    local etc=${SETTINGS[BOLABADEN_ETC]} former
    if [ -z "$REPORT" ]; then check_beside || return 1; fi
    former=$(stored_facts | sed -n 's/^DIRECTORY=//p')
    WRITE=yes make_beside_files
    leave_former_project
    if ! compose_beside up -d --wait --wait-timeout 240; then
        fail "Outrider or its HAProxy does not start" "see why: docker logs --tail 20 bolabaden-outrider-1; then run this again"
        return 1
    fi
    if [ -n "$former" ] && [ "$former" != "$(fact DIRECTORY)" ]; then leave_directory "$former"; fi
    WRITE=yes store_facts
    if [ "${PLANNED[outrider-haproxy]}" = leave ] && { is_merged_anew base.cfg || touched "$etc/haproxy/base.cfg"; }; then
        compose_beside exec -T outrider-haproxy sh -c 'kill -USR2 1'
    fi
    if [ "${PLANNED[outrider-docker-filter]}" = leave ] && touched "$etc/docker-filter/"; then compose_beside restart outrider-docker-filter; fi
    if [ "${PLANNED[outrider]}" = leave ] && touched "$etc/secrets/redis_password"; then compose_beside restart outrider; fi
}
