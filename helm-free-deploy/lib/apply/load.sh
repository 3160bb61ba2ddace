# shellcheck shell=bash
# Has this node's programs validate and load their files, and judges the node afterwards. Sourced by apply.sh and node.sh.

# A site counts as down once its probes have failed for 5 s. A restarted proxy gets the longer time to recover.
SETTLING_SECONDS=8 RECOVERY_SECONDS=30

# Shows the command's last lines only if it fails.
quietly() { # COMMAND...
    "$@" &>"$WORK/output" </dev/null 8>&- 9<&- || { tail -n 12 "$WORK/output" | sed 's/^/    /' >&2 && return 1; }
}

check_own_files() {
    local haproxy=bolabaden-haproxy-1
    if is_beside; then haproxy=bolabaden-outrider-haproxy; fi
    quietly outrider lint || return
    if [ "$(property $haproxy '{{.State.Running}}{{.State.Restarting}}')" = truefalse ]; then
        quietly docker exec $haproxy haproxy -c -f /etc/haproxy/base.cfg -f /etc/haproxy/conf.d
    fi
}

# Prints the lines of a watcher.yaml that Outrider reads only at its start.
start_settings() { # PATH
    awk '/^[^ \t#}]/ { inside = /^["\047]?(node|haproxy|api|otlp|events|state_dir)["\047]?:/ } inside && !/^ *(#|$|tcp_bind:)/' "$1" | sort
}

# Prints the files whose edits wait for a restart or a reload.
unloaded_files() {
    local etc=${SETTINGS[BOLABADEN_ETC]} file
    for file in traefik/traefik.yml haproxy/base.cfg; do
        if ! is_same "$etc/$file" "$(loaded_home)/$file"; then echo $file; fi
    done
    if [ "$(start_settings "$etc/watcher.yaml")" != "$(start_settings "$(loaded_home)/watcher.yaml" 2>/dev/null)" ]; then echo watcher.yaml; fi
}

# DNS in node.env decides who may read Cloudflare's token, and would bring back a removed `dns`. So it follows watcher.yaml.
follow_dns() {
    local etc=${SETTINGS[BOLABADEN_ETC]} dns=${SETTINGS[DNS]}
    if grep -q '^[^#]*secrets/cf_api_token' "$etc/watcher.yaml"; then dns=cloudflare; elif keeps_record && ! watcher_has '^dns:'; then dns=none; fi
    if [ "$dns" = "${SETTINGS[DNS]}" ]; then return; fi
    # shellcheck disable=SC2034 # make_node_env reads it
    GIVEN[DNS]=$dns SETTINGS[DNS]=$dns
    WRITE=yes LOADED=yes make_node_env
}

# A proxy reads the files that its configuration names only together with that configuration. bootstrap.sh reloads what is unfinished.
note_named_files() { # LIST
    local etc=${SETTINGS[BOLABADEN_ETC]} file
    while IFS= read -r file; do
        if is_configuration "$file"; then continue; fi
        if [[ $file == haproxy/* ]] || grep -qF "/$file" "$etc/haproxy/base.cfg"; then echo "$etc/haproxy/base.cfg" >>"$(unfinished)"; fi
        if [[ $file == traefik/* ]] || grep -rqF "/$file" "$etc"/traefik/{traefik.yml,dynamic} ||
            { [ "$file" = secrets/cf_api_token ] && has_resolver; }; then
            echo "$etc/traefik/traefik.yml" >>"$(unfinished)"
        fi
    done <"$1"
}

load_files() {
    local unloaded
    unloaded=$(unloaded_files)
    follow_dns
    if [[ $unloaded == *watcher.yaml ]]; then
        copy_files "${SETTINGS[BOLABADEN_ETC]}" "$(loaded_home)" <<<watcher.yaml
        quietly docker restart bolabaden-outrider-1 || return
    fi
    if [[ -n $unloaded || -s $(unfinished) ]]; then quietly "$HERE/bootstrap.sh" --no-input; fi
}

faults() { outrider node faults "$@" 2>/dev/null || printf 'outrider\tOutrider does not answer\n'; } # [--probe]

note_faults() { faults --probe >"$WORK/faults"; }

# Fails if the node keeps a fault that it did not have at `note_faults`.
stays_as_well() {
    local until new
    if [ "$ANYWAY" = yes ]; then return; fi
    # Traefik and Outrider need a moment to notice a file.
    sleep 2
    faults --probe >/dev/null
    sleep $SETTLING_SECONDS
    until=$((SECONDS + RECOVERY_SECONDS))
    while new=$(faults --probe | awk -F '\t' 'FILENAME != "-" { old[$1]; next } !($1 in old) { print "    " $2 }' "$WORK/faults" - | sort -u | grep .); do
        if [ $SECONDS -ge $until ]; then
            echo "$new" >&2
            return 1
        fi
        sleep 3
    done
}
