# shellcheck shell=bash disable=SC2034 # members.sh reads MEMBERS
# `outrider apply` on the node where it is typed. Sourced by apply.sh and node.sh.

validate_own_settings() {
    if ! review "$WORK/here" >&2 || ! check_own_files || { [ -n "$(unloaded_files)" ] && ! quietly "$HERE/bootstrap.sh" --dry-run --no-input; }; then
        fail "the settings of ${SETTINGS[NODE]} have an error, see above" "correct that file in ${SETTINGS[BOLABADEN_ETC]}"
    fi
    end_if_failed
}

overwrite_command() { echo "sudo outrider apply$(planned_files "$1" "$2" | sed 's/^/ --overwrite /' | tr -d '\n')"; } # DIRECTORY ACTIONS

# Fails if the node's files would be invalid.
show_plan() { # NAME
    local node=$WORK/nodes/$1
    if has_dns "$WORK/here/next" && ! has_dns "$node/next"; then
        warn "$1 gets no DNS record, because its public address is unknown: sudo outrider apply --public-address $1=ADDRESS"
    fi
    if [ -e "$(own_override)" ] && [ "$(fact_of "$node" OVERRIDE)" = none ]; then
        warn "$1 has no compose.override.yaml. That file is each host's own: copy it if the settings need its mounts or variables"
    fi
    if [ ! -s "$node/plan" ]; then return; fi
    say "on $1:"
    review "$node" || return
    if grep -qx 'change traefik/traefik.yml' "$node/plan" && is_reached "$1"; then echo "    Traefik restarts: $(traefik_restart_cost)"; fi
    if grep -q '^keep ' "$node/plan"; then echo "    $1 keeps its own edits. To discard them: $(overwrite_command "$node" keep)"; fi
}

list_change() { # DIRECTORY
    planned_files "$1" 'add|change|remove' | tee "$1/files" | checksums "$1/present" >"$1/checksums"
}

pack_change() { tar -C "$1" --numeric-owner -c plan files checksums merged history; } # DIRECTORY

send_change() { # NAME TARGET OPTION OF apply.sh...
    list_change "$WORK/nodes/$1" && pack_change "$WORK/nodes/$1" | on "$2" "$BUNDLE/apply.sh" "${@:3}"
}

# Sets TAKING to the members that ssh reaches and that have this node's version. Another version's files differ without an edit.
TAKING=()
declare -A LEFT_OUT=()
survey_members() {
    local member name
    for member in $(members_but "${SETTINGS[NODE],,}"); do
        name=${member%%=*}
        if ! reach "$member"; then
            warn "ssh cannot connect to $name, which is left out: $(why_no_connection)"
            LEFT_OUT[$name]="when 'sudo ssh root@${member#*=} true' works, run this again"
            continue
        fi
        meet_host "$(target_of "$member")"
        check_identity "$member"
        if [ "${HOST[version]}" != "$(version_of "$HERE")" ] || ! on "${REACHED[$name]}" test -x "$BUNDLE/apply.sh" </dev/null; then
            warn "$name is left out, because it has another version: $(spell_version "${HOST[version]}")"
            LEFT_OUT[$name]="sudo outrider upgrade on the newer node, then run this again"
        elif [[ ${HOST[PROFILES]:-edge} == *@(edge|beside)* ]]; then
            TAKING+=("$name")
        fi
    done
}

# Nothing is compared before each change of an interrupted run has its verdict.
resume_members() {
    local name
    for name in "${TAKING[@]}"; do
        on "${REACHED[$name]}" "$BUNDLE/apply.sh" --resume "${PASSED_ON[@]}" </dev/null || step_failed "$name cannot finish an earlier run"
    done
}

plan_members() {
    local name file
    for name in "${TAKING[@]}"; do
        must "the settings of $name cannot be compared, so no other node was changed" fetch_settings "$name" "${REACHED[$name]}"
    done
    must "the nodes' settings cannot be compared, so no other node was changed" write_plans "${TAKING[@]/#/"$WORK/nodes/"}"
    for name in "${TAKING[@]}"; do
        show_plan "$name" || fail "the files of $name would have an error, see above" \
            "correct the file there, or discard that node's edits: sudo outrider apply --overwrite FILE"
        check_addresses "$WORK/nodes/$name" "$name"
        if grep -q '^conflict ' "$WORK/nodes/$name/plan"; then
            fail "$name has a conflicting edit: above, - is its version and + is this node's" \
                "make those lines the same on both nodes, or discard its edits: $(overwrite_command "$WORK/nodes/$name" conflict)"
        fi
    done
    for file in "${!OVERWRITTEN[@]}"; do
        compgen -G "$WORK/nodes/*/present/$file" >/dev/null || [ -e "$WORK/here/next/$file" ] ||
            die "--overwrite: no node shares a file '$file', expected a path such as traefik/traefik.yml"
    done
    end_if_failed
}

apply_to_member() { # NAME
    local action=--store exit=0
    if [ -n "$(planned_files "$WORK/nodes/$1" 'add|change|remove')" ]; then
        say "applying the edits on $1"
        action=--take
    fi
    send_change "$1" "${REACHED[$1]}" $action "${PASSED_ON[@]}" || exit=$?
    case $exit in
        0) ok "$1 is up to date" ;;
        255)
            warn "ssh has lost the connection to $1, which is left out"
            LEFT_OUT[$1]="when 'sudo ssh ${REACHED[$1]} true' works, run this again"
            ;;
        *)
            cp "$WORK/nodes/$1/files" "$(refused_files)"
            step_failed "$1 did not take the edits, and no further node was changed" \
                "correct or undo the edit here, and run this again. This node and those marked ok keep the edit until then"
            ;;
    esac
}

apply_to_members() {
    local name
    # bootstrap.sh completes some edits, such as a new entry point.
    if ! is_same {"${SETTINGS[BOLABADEN_ETC]}","$WORK/here/present"}/traefik/traefik.yml && has_profile edge ||
        ! is_same {"${SETTINGS[BOLABADEN_ETC]}","$WORK/here/present"}/watcher.yaml; then
        read_own_settings
        plan_members >/dev/null
    fi
    store_history "$WORK/here/history"
    for name in "${TAKING[@]}"; do apply_to_member "$name"; done
    rm -f "$(refused_files)"
}

apply_to_fleet() {
    local name
    is_built || die "${SETTINGS[NODE]} does not have the image of the scripts in $HERE: first finish its upgrade, see docs/hosts.md#upgrade-the-fleet"
    resume_trial
    MEMBERS=${SETTINGS[NODES],,}
    if registry_travels; then MEMBERS=$(registry_members) || die "nothing was changed: services.yaml has an error, see above"; fi
    for name in "${PUBLIC_ADDRESSES[@]%%=*}"; do
        [[ " $MEMBERS" == *" $name"[.=]* ]] || die "--public-address: the fleet has no node '$name', but: $MEMBERS"
    done
    survey_members
    resume_members
    if [ "$REJECTED" = yes ]; then own_edits_failed; fi
    read_own_settings
    validate_own_settings
    take_missed_edits
    plan_members
    if [ "$DRY" = yes ]; then
        for name in $(unloaded_files); do say "would load the edited $name on ${SETTINGS[NODE]} first"; done
        if ! grep -qsE '^(add|change|remove) ' "$WORK"/nodes/*/plan; then say "no other node would change"; fi
        return
    fi
    load_own_edits
    ok "${SETTINGS[NODE]} is up to date"
    apply_to_members
    for name in "${!LEFT_OUT[@]}"; do fail "$name was left out" "${LEFT_OUT[$name]}"; done
    [ "$FAILED" -eq 0 ] || exit 1
}
