# shellcheck shell=bash disable=SC2153 # begin_work sets WORK
# A node that an earlier run has not reached first takes that run's edits, so any node can finish an interrupted run. A node that has the
# edits plans the change, and offers only its editions: what its owner has edited since stays there. Sourced by apply.sh.

# Lists the files of this node's last change if another node has refused it. They are not offered, since their owner may have undone the edit.
refused_files() { echo "${SETTINGS[BOLABADEN_STATE]}/made/refused"; }

# Reads an archive of `describe_node`, and prints that of `pack_change`. It prints nothing if the other node has a conflicting edit,
# which its own run then reports.
offer_settings() {
    local node=$WORK/nodes/asking refused=()
    if [ -e "$(refused_files)" ]; then mapfile -t refused <"$(refused_files)"; fi
    mkdir -p "$node"
    tar -C "$node" --numeric-owner -xp
    read_own_settings
    prepare_plan "$node"
    write_plans --offer "${refused[@]/#/--overwrite=}" "$node" >&2
    if grep -q '^conflict ' "$node/plan"; then return; fi
    check_addresses "$node" "$(fact_of "$node" NODE)" >&2
    end_if_failed >&2
    list_change "$node"
    pack_change "$node"
}

take_offer() { # NAME
    local file files options=()
    for file in "${!OVERWRITTEN[@]}"; do options+=(--overwrite "$file"); done
    on "${REACHED[$1]}" "$BUNDLE/apply.sh" --export </dev/null | tar -xO ./editions >"$WORK/offered"
    if ! grep -qvxFf "$WORK/here/editions" "$WORK/offered"; then return; fi
    rm -rf "$WORK/asking"
    cut -f 3 "$WORK/offered" | describe_node "$WORK/asking"
    tar -C "$WORK/asking" --numeric-owner -c . | on "${REACHED[$1]}" "$BUNDLE/apply.sh" --offer "${options[@]}" >"$WORK/offer"
    if [ ! -s "$WORK/offer" ]; then return; fi
    files=$(words "$(tar -xOf "$WORK/offer" files)")
    if [ "$DRY" = yes ]; then
        if [ -n "$files" ]; then say "would first take the edits that an earlier run has brought to $1: $files"; fi
        return
    fi
    rm -rf "$WORK/change"
    if [ -n "$files" ]; then
        say "taking the edits that an earlier run has brought to $1: $files"
        take_settings <"$WORK/offer"
    else
        store_settings <"$WORK/offer"
    fi
    read_own_settings
}

take_missed_edits() {
    local name
    for name in "${TAKING[@]}"; do
        must "${SETTINGS[NODE]} did not take the edits that $name has from an earlier run, so no other node was changed" take_offer "$name"
    done
}
