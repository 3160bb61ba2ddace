# shellcheck shell=bash disable=SC2034,SC2119,SC2120 # check-traefik.sh gives options, and reads TRAEFIK_LACKS
# What `outrider check-traefik` finds out about the owner's Traefik. Sourced by beside.sh.

# FACTS holds the command's KEY=VALUE lines, from this run or an earlier one. REPORT holds its messages for the owner, and is empty if this
# run has not inspected Traefik.
FACTS='' REPORT='' TRAEFIK_LACKS=no

fact() { sed -n "s/^$1=//p" <<<"$FACTS"; } # KEY

stored_facts() { cat "$ROOT$(beside_home)/traefik.env" 2>/dev/null || true; }

# The sidecar reaches Docker only through docker-filter, so the check runs in its own container with Docker's real socket.
run_check() { # OPTION...
    local node addresses=${SETTINGS[NODE_ADDRESS]} named=()
    for node in ${SETTINGS[NODES]}; do addresses+=,${node#*=}; done
    if [ -n "${SETTINGS[TRAEFIK_CONTAINER]}" ] && [[ " $*" != *' --container'* ]]; then named=(--container "${SETTINGS[TRAEFIK_CONTAINER]}"); fi
    docker run --rm --pull never --network host --user 0:0 --cap-drop ALL --read-only --tmpfs /tmp --no-healthcheck \
        --security-opt label=disable --label traefik.enable=false -v /var/run/docker.sock:/var/run/docker.sock:ro "$(edge_image)" \
        check-traefik --nodes "$addresses" --directory "$(beside_home)/routes" "${named[@]}" "$@" </dev/null
}

# Returns 1 if Traefik is not there or not understood; the command has then said why.
look_at_traefik() { # OPTION...
    local said exit=0
    said=$(run_check --facts "$@") || exit=$?
    if [ $exit -gt 1 ] || [[ $said != CONTAINER=* ]]; then return 1; fi
    if [ $exit -eq 1 ]; then TRAEFIK_LACKS=yes; fi
    REPORT=$(sed -n 's/^SAY=//p; s/^WARN=/warning: /p' <<<"$said")
    FACTS=$(grep -vE '^(SAY|WARN)=' <<<"$said")
    FACTS+=$'\n'GROUP=$(group_of_traefik)$'\n'PORTS=$(words "$(ports_of_traefik | sed 's/.*://' | sort -nu)")
}

# Prints ADDRESS:PORT of each TCP port that Traefik has on the host.
ports_of_traefik() {
    local pid
    pid=$(docker top "$(fact CONTAINER)" -o pid,comm | awk 'NR == 2 || $2 == "traefik" { pid = $1 } END { print pid }')
    docker port "$(fact CONTAINER)" | awk '/\/tcp / { print $NF }'
    ss -Hltnp 2>/dev/null | awk -v holder="pid=$pid," 'index($0, holder) { print $4 }'
}

# Prints the group id of Traefik's process, as the host sees it. An entrypoint script may have switched from the container's user.
group_of_traefik() {
    docker top "$(fact CONTAINER)" -o pid,gid,comm | awk 'NR == 2 || $3 == "traefik" { group = $2 } END { print group + 0 }'
}

# Inspects Traefik or falls back to the stored facts, so that a node can be updated while Traefik is stopped. Returns 1 without facts.
know_traefik() {
    if [ -n "$REPORT" ] || { is_built && look_at_traefik; }; then return; fi
    FACTS=$(stored_facts)
    [ -n "$FACTS" ]
}

# The files of Traefik's Compose project that are on this host. Those of Portainer and the like are not.
traefiks_compose_files() {
    local file
    while IFS= read -r file; do
        if [ -f "$file" ]; then echo "$file"; fi
    done < <(fact COMPOSE_FILES | tr , '\n')
}

is_included() {
    local file
    while IFS= read -r file; do
        if sed 's/#.*//' "$file" | grep -F "$(beside_home)/compose.yaml" >/dev/null; then return 0; fi
    done < <(traefiks_compose_files)
    return 1
}

lacks_include() { [ -n "$(traefiks_compose_files)" ] && ! is_included; }

# `outrider node add` shows bootstrap.sh's output from this heading on.
TRAEFIK_HEADING='your Traefik:'

report_traefik() {
    local file
    if ! lacks_include; then
        echo "$REPORT"
        return
    fi
    head -n 1 <<<"$REPORT"
    file=$(traefiks_compose_files | sed -n 1p)
    if grep -q '^include:' "$file"; then
        printf '%s\n' '' "Add to \"include\" in $file:" "    - $(beside_home)/compose.yaml"
    else
        printf '%s\n' '' "Add to $file, at the top level:" '    include:' "      - $(beside_home)/compose.yaml"
    fi
    sed '1d; s/^Nothing is missing\./\nNothing else is missing./' <<<"$REPORT"
}

advise_on_own_traefik() {
    if ! is_beside; then return; fi
    say "$TRAEFIK_HEADING"
    if [ -n "$REPORT" ]; then report_traefik; else echo "Traefik was not looked at. When it and Outrider run: sudo outrider check-traefik"; fi
}

# Prints the Traefik report from FILE, which holds the output of bootstrap.sh on the node NAME.
pass_on_traefik_report() { # NAME FILE
    sed -n "/^bootstrap: $TRAEFIK_HEADING\$/,\$ { s/^bootstrap: $TRAEFIK_HEADING/\nOn $1:/; p; }" "$2"
}
