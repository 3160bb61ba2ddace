# shellcheck shell=bash disable=SC2153 # begin_work sets WORK
# Takes the change of a trial back. Each step may be repeated. Sourced by apply.sh.

save_rejected() { # FILE
    local path=${SETTINGS[BOLABADEN_ETC]}/$1
    cp -p "$path" "$path.rejected" && sync "$path.rejected" && say "your edit is saved as $path.rejected"
}

# Prints a file without the sent change. Only an edit that the owner has made since then needs Outrider. Fails if it cannot be kept.
without_change() { # FILE PRESENT SENT FORMER
    local work
    if is_same "$3" "$4"; then
        if [ -e "$2" ]; then cat "$2"; fi
    elif is_same "$2" "$3" || is_same "$2" "$4"; then
        if [ -e "$4" ]; then cat "$4"; fi
    else
        is_configuration "$1" && work=$(mktemp -d -p "$WORK") &&
            copy_version "$2" "$work/theirs" && copy_version "$3" "$work/base" && copy_version "$4" "$work/ours" &&
            outrider_on "$work" merge "$work" "$1" >&2 && cat "$work/merged"
    fi
}

# Writes what a file is without the sent change into $WORK/undone. An edit that cannot be kept is saved beside the file.
undo_file() { # FILE
    local change present=${SETTINGS[BOLABADEN_ETC]}/$1
    change=$(trial_home)/change
    if [ ! -e "$present" ] && [ -e "$change/merged/$1" ]; then return; fi
    if ! without_change "$1" "$present" "$change"/{merged,former}/"$1" >"$WORK/result"; then
        save_rejected "$1" && copy_files "$change/former" "$WORK/undone" <<<"$1"
    elif [[ -s $WORK/result || -e $change/former/$1 ]]; then
        copy_files "$change/former" "$WORK/undone" <<<"$1" && cat "$WORK/result" >"$WORK/undone/$1"
    fi
}

# Writes the files as they are without the sent change, and lists them in $WORK/undone.list. `load_and_delete` does the rest.
undo_change() {
    local file
    if [ -e "$WORK/undone.list" ]; then return; fi
    mkdir -p "$WORK/undone"
    if ! is_sent_change; then : >"$WORK/undone.list" && return; fi
    while IFS= read -r file; do undo_file "$file" || return; done <"$(trial_home)/change/files"
    write_files "$WORK/undone" "$(trial_home)/change/files" && note_replaced_files && cp "$(trial_home)/change/files" "$WORK/undone.list"
}

# Prints the files that the owner has edited, and of which the trial has the version that worked.
rejectable_files() {
    local file
    for file in $(edited_since "$(trial_home)/loaded"); do
        if [ -s "$(trial_home)/loaded/$file" ]; then echo "$file"; fi
    done
}

reject_edits() {
    local file
    rejectable_files | tee "$WORK/rejected" | while IFS= read -r file; do
        if [ -e "${SETTINGS[BOLABADEN_ETC]}/$file" ]; then save_rejected "$file"; fi
    done
    write_files "$(trial_home)/loaded" "$WORK/rejected"
}

# bootstrap.sh starts a second Traefik and waits for its health check, so that no client is refused. That takes too long while the sites
# are down. It may have been stopped while it had two containers.
restart_traefik_at_once() {
    local newest container
    if ! has_profile edge || ! { grep -qs traefik.yml "$(unfinished)" || [[ $(unloaded_files) == *traefik.yml* ]]; }; then return; fi
    if ! all_sites_fail; then return; fi
    look
    newest=$(containers_of traefik | sed -n 1p)
    if [ -z "$newest" ] || ! quietly docker restart "$newest" -t 0; then return 0; fi
    for container in $(containers_of traefik | sed 1d); do quietly docker rm -f "$container" || true; done
}

roll_back() {
    undo_change
    reject_edits
    if ! is_sent_change && [[ ! -s $WORK/rejected && ! -s $(trial_home)/touched ]]; then return; fi
    delete_files "$WORK"/undone{,.list} is_needed_until_restart
    restart_traefik_at_once
    if follow_dns && load_files; then
        say "${SETTINGS[NODE]} is put back to its former settings"
    else
        warn "${SETTINGS[NODE]} has its former files again, but does not load them. Run there: sudo $BUNDLE/bootstrap.sh"
    fi
    delete_files "$WORK"/undone{,.list}
}
