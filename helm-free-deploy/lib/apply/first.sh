# shellcheck shell=bash
# The node where the owner has edited goes first. Its files are written already, and some are in effect. Sourced by apply.sh.

# Lists the named files that have changed since this node last sent or took them.
replaced_named_files() {
    local file last
    last=$(editions_home)/$(editions | tail -n 1)
    files_in "$WORK/here/next" | while IFS= read -r file; do
        if ! is_configuration "$file" && [ -e "$last/$file" ] && ! sha256sum <"$WORK/here/next/$file" | cmp -s - "$last/$file"; then echo "$file"; fi
    done
}

# Prints when each file that another node is to get was saved or removed here.
edit_times() {
    local name file
    for name in "${TAKING[@]}"; do planned_files "$WORK/nodes/$name" 'add|change|remove'; done | while IFS= read -r file; do
        stat -L -c %Z "${SETTINGS[BOLABADEN_ETC]}/$file" 2>/dev/null || stat -c %Y "${SETTINGS[BOLABADEN_ETC]}/traefik/dynamic"
    done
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

# Loads the owner's edits on the node where they were made. Edits that are put back stay beside their files.
load_own_edits() {
    local etc=${SETTINGS[BOLABADEN_ETC]} file times
    times=$(edit_times)
    unloaded_files >"$WORK/unloaded"
    replaced_named_files >"$WORK/replaced"
    note_named_files "$WORK/replaced"
    if [[ -z $times && ! -s $WORK/unloaded && ! -s $(unfinished) ]]; then return; fi
    say "checking the edits on ${SETTINGS[NODE]}"
    mkdir -p "$(loaded_home)"
    copy_files "$(loaded_home)" "$WORK/former" <"$WORK/unloaded"
    note_faults
    filter_file "$WORK/faults" without_faults_of_edits "$times"
    if load_files && stays_as_well; then return; fi
    files_in "$WORK/former" | tee "$WORK/files" | while IFS= read -r file; do
        cp -p "$etc/$file" "$etc/$file.rejected"
        say "your edit is saved as $etc/$file.rejected"
    done
    if [ -s "$WORK/files" ]; then put_back "$WORK/former" "$WORK/files"; fi
    step_failed "${SETTINGS[NODE]} got worse, so no other node was changed" "correct the edit, and run this again. If the edit is not the cause, add --anyway"
}
