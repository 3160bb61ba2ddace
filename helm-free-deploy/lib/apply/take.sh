# shellcheck shell=bash
# One node takes the change that another node sends. Sourced by apply.sh.

# Reads the archive of `send_change` from standard input.
receive_change() {
    mkdir "$WORK/change"
    tar -C "$WORK/change" --numeric-owner -xp
    check_unedited
}

check_unedited() {
    checksums "${SETTINGS[BOLABADEN_ETC]}" <"$WORK/change/files" | cmp -s - "$WORK/change/checksums" ||
        die "a file on ${SETTINGS[NODE]} was edited meanwhile, so nothing was changed there"
}

# uninstall.sh removes what .brought lists.
keep_change() { # DIRECTORY
    planned_files "$1" add >>"${SETTINGS[BOLABADEN_ETC]}/.brought"
    store_history "$1/history"
}

# For a node that has not started yet, or has no file to change.
store_settings() {
    receive_change
    write_files "$WORK"/change/{merged,files}
    delete_files "$WORK"/change/{merged,files}
    follow_dns
    keep_change "$WORK/change"
}

# The restarts would also load the edits that wait on this node. So those get their own verdict first, and their own way back.
take_settings() {
    receive_change
    : >>"$(trial_log)"
    if [ -n "$(unloaded_files)" ]; then
        try_own_edits '' || die "${SETTINGS[NODE]} got worse by an edit that was made there, not by this change. Run this again"
        check_unedited
    fi
    draft_trial
    copy_files "${SETTINGS[BOLABADEN_ETC]}" "$WORK/change/former" <"$WORK/change/files"
    cat "$WORK/change/files" >>"$WORK/trial/touched"
    mv "$WORK/change" "$WORK/trial"
    begin_trial
    run_trial
}
