# shellcheck shell=bash
# The node where the owner has edited goes first. Its files are written already, and some are in effect. Sourced by apply.sh.

# Prints when each file that another node is to get was saved or removed here.
edit_times() {
    local name file
    for name in "${TAKING[@]}"; do planned_files "$WORK/nodes/$name" 'add|change|remove'; done | while IFS= read -r file; do
        stat -L -c %Z "${SETTINGS[BOLABADEN_ETC]}/$file" 2>/dev/null || stat -c %Y "${SETTINGS[BOLABADEN_ETC]}/traefik/dynamic"
    done
}

# Prints when Traefik has started, if it has read an edit that no run has loaded, as after a reboot.
unjudged_start() {
    local file=${SETTINGS[BOLABADEN_ETC]}/traefik/traefik.yml started
    if [[ $(unloaded_files) != *traefik.yml* ]]; then return; fi
    started=$(property bolabaden-traefik-1 '{{.State.StartedAt}}')
    if [[ $started == *T* ]] && started=$(date -d "$started" +%s) && [ "$started" -gt "$(stat -L -c %Z "$file")" ]; then echo "$started"; fi
}

# Most edits take effect here when they are saved, so a fault that began within two minutes of one counts as new. A fault that names
# another node does not: that node may just lack the edit.
without_faults_of_edits() { # TIMES
    awk -F '\t' -v times="$(words "$1")" -v others="$(words "${TAKING[*]} ${!LEFT_OUT[*]}")" '
        BEGIN { split(times, time, " "); split(others, other, " ") }
        { for (i in other) if (index($2, other[i])) { print; next } }
        { for (i in time) if ($3 >= time[i] && $3 - time[i] < 120) next }
        { print }'
}

# Loads the owner's edits on the node where they were made, and fails if it gets worse.
try_own_edits() { # TIMES
    say "checking the edits on ${SETTINGS[NODE]}"
    draft_trial && filter_file "$WORK/trial/faults" without_faults_of_edits "$1 $(unjudged_start)" && begin_trial && run_trial
}

load_own_edits() {
    local times
    times=$(edit_times)
    note_named_files "$WORK/here/replaced"
    if [[ -z $times && -z $(unloaded_files) && ! -s $(unfinished) ]]; then
        remember_watcher
    elif ! try_own_edits "$times"; then
        own_edits_failed
    fi
}

own_edits_failed() {
    step_failed "${SETTINGS[NODE]} got worse, so no other node was changed" "correct the edit, and run this again. If the edit is not the cause, add --anyway"
}
