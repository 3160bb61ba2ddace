# shellcheck shell=bash
# One node takes a change: it writes the files, has its programs load them, and puts all back if it gets worse. The node does that by itself,
# so a lost ssh connection leaves no half of a change. Sourced by apply.sh.

# Replaces each listed file by a rename. The files that others name come first.
write_files() { # DIRECTORY LIST
    local etc=${SETTINGS[BOLABADEN_ETC]} file
    (cd "$1" && find . -mindepth 1 -type d -print0 | tar --null --no-recursion -T - -c) | tar -C "$etc" --skip-old-files -xp || return
    while IFS= read -r file; do
        if is_configuration "$file"; then echo "2$file"; else echo "1$file"; fi
    done <"$2" | sort | cut -c 2- | while IFS= read -r file; do
        if [ ! -e "$1/$file" ]; then continue; fi
        cp -p --remove-destination "$1/$file" "$etc/$file.next" && mv "$etc/$file.next" "$etc/$file" || return
    done
}

# Removes the listed files that the directory lacks.
delete_files() { # DIRECTORY LIST [TEST FOR FILES THAT STAY]
    local file
    while IFS= read -r file; do
        if [ ! -e "$1/$file" ] && ! "${3:-false}" "$file"; then rm -f "${SETTINGS[BOLABADEN_ETC]}/$file"; fi
    done <"$2"
}

# The running Traefik's entry points may need a file's middlewares or TLS options until the restart. Other dynamic files go before it,
# because bootstrap.sh removes no entry point that a router names.
is_needed_until_restart() { # FILE
    ! is_dynamic "$1" ||
        { grep -qs @file "$(loaded_home)/traefik/traefik.yml" && grep -qsE '(middlewares|options)(\.|: *($|[{#]))' "${SETTINGS[BOLABADEN_ETC]}/$1"; }
}

switch_to() { # DIRECTORY LIST [CHECK]
    local exit=0
    write_files "$1" "$2" && "${3:-true}" || return
    delete_files "$1" "$2" is_needed_until_restart
    note_named_files "$WORK/replaced"
    load_files || exit=$?
    if [[ $exit -eq 0 || $# -eq 2 ]]; then delete_files "$1" "$2"; fi
    return $exit
}

put_back() { # DIRECTORY LIST
    if switch_to "$1" "$2"; then
        say "${SETTINGS[NODE]} is put back to its former settings"
    else
        warn "${SETTINGS[NODE]} has its former files again, but does not load them. Run there: sudo $BUNDLE/bootstrap.sh"
    fi
}

# Reads the archive of `send_change` from standard input.
receive_change() {
    tar -C "$WORK" --numeric-owner -xp
    checksums "${SETTINGS[BOLABADEN_ETC]}" <"$WORK/files" | cmp -s - "$WORK/checksums" ||
        die "a file on ${SETTINGS[NODE]} was edited meanwhile, so nothing was changed there"
}

# uninstall.sh removes what .brought lists.
finish_change() {
    planned_files "$WORK" add >>"${SETTINGS[BOLABADEN_ETC]}/.brought"
    if [ -z "$(planned_files "$WORK" conflict)" ]; then store_edition "$(<"$WORK/name")" "$WORK/edition"; fi
}

# For a node that has not started yet, or has no file to change.
store_settings() {
    receive_change
    write_files "$WORK/merged" "$WORK/files"
    delete_files "$WORK/merged" "$WORK/files"
    follow_dns
    finish_change
}

try_change() { # DIRECTORY FOR THE FORMER FILES
    if switch_to "$WORK/merged" "$WORK/files" check_own_files && stays_as_well; then
        finish_change
    else
        put_back "$1" "$WORK/files"
        return 1
    fi
}

take_settings() {
    local exit=0
    receive_change
    planned_files "$WORK" change >"$WORK/replaced"
    copy_files "${SETTINGS[BOLABADEN_ETC]}" "$WORK/former" <"$WORK/files"
    note_faults
    trap '' HUP
    try_change "$WORK/former" &>"$WORK/report" || exit=$?
    cat "$WORK/report"
    return $exit
}
