# shellcheck shell=bash disable=SC2034 # fleet.sh reads REJECTED
# A trial loads a change on this node, and keeps it or rolls it back. It runs in a session of its own, so neither Ctrl-C nor a lost
# connection ends it. After a kill or a power failure, the next run takes it up. Sourced by apply.sh.
#
# The directory `trial_home` is on the disk before the first file changes, and until the verdict is carried out:
#   faults, sites, lost   the node's faults, the sites that it served, and the nodes that did not answer, all before the trial
#   loaded/               the files that the programs had started with
#   touched               the list of the files that the trial loads
#   change/               what `send_change` has sent, and former/ with the files that it replaces; missing for the node's own edits
#   begun, passed, failed   empty files that say how far the trial has come

# The trial's output stays here until a run has shown it.
trial_log() { echo "$(trial_home).log"; }

draft_trial() {
    rm -rf "$WORK/trial"
    mkdir -p "$WORK/trial" "$(loaded_home)" && cp -a "$(loaded_home)" "$WORK/trial/loaded" && unloaded_files >"$WORK/trial/touched" &&
        faults --probe >"$WORK/trial/faults" && served_sites >"$WORK/trial/sites" && lost_nodes >"$WORK/trial/lost"
}

begin_trial() {
    local home
    home=$(trial_home)
    rm -rf "$home.next" && install -d -m 700 "$home.next" && cp -a "$WORK"/trial/* "$home.next" && flush "$home.next" &&
        mv "$home.next" "$home" && sync "${home%/*}"
}

end_trial() {
    local home
    home=$(trial_home)
    mv "$home" "$home.next"
    sync "${home%/*}"
    rm -rf "$home.next"
}

reach_step() { : >"$(trial_home)/$1" && sync "$(trial_home)"; } # begun|passed|failed

has_reached() { [ -e "$(trial_home)/$1" ]; } # begun|passed|failed

is_sent_change() { [ -d "$(trial_home)/change" ]; }

# Set to yes once a trial's output says that an edit of the owner's was taken back.
REJECTED=no
show_trial_log() {
    if grep -q '\.rejected$' "$(trial_log)"; then REJECTED=yes; fi
    cat "$(trial_log)" && rm "$(trial_log)"
}

run_trial() {
    local exit=0
    setsid -w "$HERE/apply.sh" --conclude "${PASSED_ON[@]}" &>>"$(trial_log)" </dev/null 8>&- &
    wait $! || exit=$?
    show_trial_log
    return $exit
}

await_trial() {
    if [[ -d $(trial_home) || -e $(trial_log) ]] && ! flock -n "${SETTINGS[BOLABADEN_ETC]}" true; then
        say "waiting for an earlier run on ${SETTINGS[NODE]} to end"
        flock -w 600 "${SETTINGS[BOLABADEN_ETC]}" true || true
    fi
}

resume_trial() {
    if [ "$DRY" = yes ]; then
        if [ -d "$(trial_home)" ]; then warn "a run was interrupted on ${SETTINGS[NODE]}. Without --dry-run, its change is first finished or rolled back"; fi
    elif [ -d "$(trial_home)" ]; then
        say "finishing an interrupted run on ${SETTINGS[NODE]}"
        run_trial || [ ! -d "$(trial_home)" ] || step_failed "${SETTINGS[NODE]} cannot roll that run back" "fix that, and run this again"
    elif [ -e "$(trial_log)" ]; then
        if [ -s "$(trial_log)" ]; then say "an interrupted run on ${SETTINGS[NODE]} has ended so:"; fi
        show_trial_log
    fi
}

try_change() {
    local change
    change=$(trial_home)/change
    if is_sent_change; then
        write_files "$change"/{merged,files} && check_own_files && note_replaced_files && follow_dns &&
            passes load_and_delete "$change"/{merged,files}
    else
        follow_dns && passes load_files
    fi
}

note_replaced_files() { note_named_files <(planned_files "$(trial_home)/change" change); }

# A reboot may have loaded any version of the trial's files.
reload_touched_files() {
    local file
    while IFS= read -r file; do
        case $file in
            watcher.yaml) forget_loaded_watcher ;;
            traefik/traefik.yml | haproxy/base.cfg) echo "${SETTINGS[BOLABADEN_ETC]}/$file" >>"$(unfinished)" ;;
        esac
    done <"$(trial_home)/touched"
}

# The owner's edits are judged again. A sent change may be half written, so it is undone, and the sender merges it anew. The owner may
# have edited a file since, and that edit needs a verdict too.
try_again() {
    reload_touched_files
    if ! is_sent_change && ! has_reached failed; then
        try_change
    else
        reach_step failed && undo_change && [ -n "$(rejectable_files)" ] && follow_dns && passes load_and_delete "$WORK"/undone{,.list}
    fi
}

conclude_trial() {
    local attempt=try_change
    if has_reached begun; then attempt=try_again; fi
    if ! has_reached passed && ! { reach_step begun && $attempt; }; then
        reach_step failed
        roll_back
        end_trial
        return 1
    fi
    if ! has_reached failed; then
        reach_step passed
        if is_sent_change; then keep_change "$(trial_home)/change"; fi
    elif is_sent_change; then
        say "${SETTINGS[NODE]} has undone the interrupted change, and loaded the edits that were made there since"
    fi
    remember_watcher
    end_trial
}
