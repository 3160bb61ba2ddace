# shellcheck shell=bash
# Writes this node's files, and has its programs validate and load them. Sourced by apply.sh and node.sh.

# The way back from a change that has no verdict yet. trial.sh says what is in it.
trial_home() { echo "${SETTINGS[BOLABADEN_STATE]}/.trial"; }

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

# Prints the files that differ from that directory's in a way that needs a restart or a reload.
edited_since() { # DIRECTORY
    local etc=${SETTINGS[BOLABADEN_ETC]} file
    for file in traefik/traefik.yml haproxy/base.cfg; do
        if ! is_same "$etc/$file" "$1/$file"; then echo $file; fi
    done
    if [ "$(start_settings "$etc/watcher.yaml")" != "$(start_settings "$1/watcher.yaml" 2>/dev/null)" ]; then echo watcher.yaml; fi
}

unloaded_files() { edited_since "$(loaded_home)"; }

# Outrider has loaded most edits of watcher.yaml by itself. A later rollback must not undo those.
remember_watcher() {
    if [[ $(unloaded_files) != *watcher.yaml ]]; then copy_files "${SETTINGS[BOLABADEN_ETC]}" "$(loaded_home)" <<<watcher.yaml; fi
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

# After this, `load_files` restarts Outrider whatever watcher.yaml says.
forget_loaded_watcher() { mkdir -p "$(loaded_home)" && : >"$(loaded_home)/watcher.yaml"; }

load_files() {
    local unloaded
    unloaded=$(unloaded_files)
    if [[ $unloaded == *watcher.yaml ]]; then
        forget_loaded_watcher
        quietly docker restart bolabaden-outrider-1 || return
        copy_files "${SETTINGS[BOLABADEN_ETC]}" "$(loaded_home)" <<<watcher.yaml
    fi
    if [[ -n $unloaded || -s $(unfinished) ]]; then quietly "$HERE/bootstrap.sh" --no-input; fi
}

# Replaces each listed file by a rename. The files that others name come first.
write_files() { # DIRECTORY LIST
    local etc=${SETTINGS[BOLABADEN_ETC]} file
    (cd "$1" && find . -mindepth 1 -type d -print0 | tar --null --no-recursion -T - -c) | tar -C "$etc" --skip-old-files -xp || return
    while IFS= read -r file; do
        if is_configuration "$file"; then echo "2$file"; else echo "1$file"; fi
    done <"$2" | sort | cut -c 2- | while IFS= read -r file; do
        if [ ! -e "$1/$file" ]; then continue; fi
        cp -p --remove-destination "$1/$file" "$etc/$file.next" && sync "$etc/$file.next" && mv "$etc/$file.next" "$etc/$file" &&
            sync "$(dirname "$etc/$file")" || return
    done
}

# Removes the listed files that the directory lacks.
delete_files() { # DIRECTORY LIST [TEST FOR FILES THAT STAY]
    local etc=${SETTINGS[BOLABADEN_ETC]} file
    while IFS= read -r file; do
        if [[ ! -e $1/$file && -e $etc/$file ]] && ! "${3:-false}" "$file"; then rm "$etc/$file" && sync "$(dirname "$etc/$file")"; fi
    done <"$2"
}

# The running Traefik's entry points may need a file's middlewares or TLS options until the restart. Other dynamic files go before it,
# because bootstrap.sh removes no entry point that a router names.
is_needed_until_restart() { # FILE
    ! is_dynamic "$1" ||
        { grep -qs @file "$(loaded_home)/traefik/traefik.yml" && grep -qsE '(middlewares|options)(\.|: *($|[{#]))' "${SETTINGS[BOLABADEN_ETC]}/$1"; }
}

# Loads the files that `write_files` has written, and deletes the others of the list.
load_and_delete() { # DIRECTORY LIST
    delete_files "$1" "$2" is_needed_until_restart
    load_files && delete_files "$1" "$2"
}
