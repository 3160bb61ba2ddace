# shellcheck shell=bash disable=SC2153 # begin_work sets WORK
# A node that an earlier run has not reached first takes that run's edits, so any node can finish an interrupted run. A node that has the
# edits plans the change, and offers only its editions: what its owner has edited since stays there. Sourced by apply.sh.

# Gives a file the text of another, and keeps its owner and mode. A missing file is a text too.
set_text() { # FROM TO
    if [ -e "$1" ]; then mkdir -p "${2%/*}" && cat "$1" >"$2"; else rm -f "$2"; fi
}

# Turns next/ from this node's files into their newest editions. A named file has no text there, so it stays only if it is unchanged.
keep_to_editions() { # DIRECTORY OF THE OTHER NODE
    local file all newest=$WORK/newest
    { files_in "$1"/{base,next} && cut -f 3 "$1/missed"; } | sort -u | while IFS= read -r file; do
        all=$(editions_of "$WORK/here" "$file")
        write_base "$file" "$all" "$all" "$newest/$file" "$1/made/$file"
        if is_configuration "$file"; then
            set_text "$newest/$file" "$1/next/$file"
        elif ! has_checksum "$1/next/$file" "$newest/$file"; then
            rm -f "$1/next/$file"
        fi
    done
}

without_editions_of() { FILE=$1 awk -F '\t' '$3 != ENVIRON["FILE"]'; } # FILE, with an index on standard input

# Reads an archive of `describe_node`, and prints that of `pack_change`. It prints nothing if the other node has a conflicting edit,
# which its own run then reports.
offer_settings() {
    local node=$WORK/nodes/asking file
    mkdir -p "$node"
    tar -C "$node" --numeric-owner -xp
    read_own_settings
    for file in "${!OVERWRITTEN[@]}"; do filter_file "$WORK/here/editions" without_editions_of "$file"; done
    OVERWRITTEN=()
    copy_versions "$node"
    keep_to_editions "$node"
    write_plan "$node" >&2
    if grep -q '^conflict ' "$node/plan"; then return; fi
    check_addresses "$node" "$(fact_of "$node" NODE)" >&2
    end_if_failed >&2
    mkdir -p "$WORK/here/history"
    : >"$WORK/here/history/index"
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
