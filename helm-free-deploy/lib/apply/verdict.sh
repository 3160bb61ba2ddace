# shellcheck shell=bash
# Judges this node during a trial. It has got worse if its sites are down for some seconds, or if Outrider keeps reporting a new fault.
# Sourced by apply.sh.

# A site counts as down once its probes have failed for 5 s. A restarted proxy gets the longer time to recover from other faults.
OUTAGE_SECONDS=5 SETTLING_SECONDS=8 RECOVERY_SECONDS=30

faults() { outrider node faults "$@" 2>/dev/null || printf 'outrider\tOutrider does not answer\n'; } # OPTION...

# Prints the faults that the node did not have before the trial.
new_faults() { # OPTION OF node faults...
    faults "$@" | awk -F '\t' 'FILENAME != "-" { old[$1]; next } !($1 in old) { print "    " $2 }' "$(trial_home)/faults" - | sort -u
}

# A node that was lost stays excused, because its faults outlast its return.
stays_as_well() {
    local until new node excused=()
    # Traefik and Outrider need a moment to notice a file.
    sleep 2
    faults --probe >/dev/null
    sleep $SETTLING_SECONDS
    until=$((SECONDS + RECOVERY_SECONDS))
    while new=$(new_faults --probe "${excused[@]}" | grep .); do
        for node in $(lost_nodes); do
            if [[ " ${excused[*]} " == *" --without=$node "* ]]; then continue; fi
            warn "$node does not answer, so the faults that follow from that do not count against the edit"
            excused+=("--without=$node")
            new=''
        done
        if [ -z "$new" ]; then continue; fi
        if [ $SECONDS -ge $until ]; then
            echo "$new" >&2
            return 1
        fi
        sleep 3
    done
}

# A renaming of entry points must not be cut off: Outrider is stopped for it, and its routers are rewritten.
loses_entry_point() {
    local loaded present=${SETTINGS[BOLABADEN_ETC]}/traefik/traefik.yml former next
    loaded=$(trial_home)/loaded/traefik/traefik.yml
    has_profile edge && ! is_same "$loaded" "$present" && former=$(entry_points <"$loaded") && next=$(entry_points <"$present") &&
        cut -d ' ' -f 1 <<<"$former" | grep -vxFf <(cut -d ' ' -f 1 <<<"$next") >/dev/null
}

# A Traefik that cannot share its ports stops before the next one starts. That one opens its port for health checks with the others.
is_between_traefiks() { grep -q '^refused ' "$WORK/statuses" && ! (: </dev/tcp/127.0.0.1/8082) 2>/dev/null; }

# Succeeds unless the restart itself, or the loss of another node, explains why the sites have just failed.
is_outage_of_the_edit() {
    if [ ! -e "$WORK/loaded" ] && { is_between_traefiks || [ -e "$WORK/renaming" ]; }; then return 1; fi
    ! grep -qvE '^(404|alert|refused) own ' "$WORK/statuses" || ! lost_nodes | grep -vxFf "$(trial_home)/lost" >/dev/null
}

# Requests the sites while that process runs, and fails once they are down.
watch_sites() { # PID
    local since='' asked
    while [ -s "$(trial_home)/sites" ] && kill -0 "$1" 2>/dev/null; do
        asked=$SECONDS
        if ! all_sites_fail; then
            since=''
        elif [ $((SECONDS - ${since:=$asked})) -ge $OUTAGE_SECONDS ] && [ "$asked" -gt "$since" ]; then
            if is_outage_of_the_edit; then return 1; fi
            since=''
        fi
        sleep 0.5
    done
}

# Runs the command that loads the change, and succeeds if the node stays as well as it was. A restart goes on long after the new Traefik
# has the clients, so an outage ends the command too.
passes() { # COMMAND...
    local loading
    if [ "$ANYWAY" = yes ]; then "$@"; return; fi
    # Outrider is asked now, so that an outage does not wait for it.
    if loses_entry_point 2>/dev/null; then : >"$WORK/renaming"; fi
    set -m
    (set +m && "$@" && : >"$WORK/loaded" && stays_as_well) &
    loading=$!
    set +m
    if watch_sites $loading; then wait $loading; return; fi
    { kill -KILL -- -$loading; wait $loading; } 2>/dev/null
    awk '{ print "    " $3 " is no longer served: " ($1 ~ /^[0-9]/ ? "status " $1 : "no response") }' "$WORK/statuses" | sort >&2
    return 1
}
