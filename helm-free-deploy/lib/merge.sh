# shellcheck shell=bash
# Files that both bootstrap.sh and the node's owner write. bootstrap.sh keeps a copy of what it has made, and Outrider carries the owner's
# edits over to the next version. A file without edits needs no Outrider, which a first run does not have yet. Sourced by bootstrap.sh.

# That copy has one placeholder for the lines with the nodes' addresses.
NODE_MARK='# a node, kept by bootstrap.sh'

fold_nodes() {
    awk -v mark="$NODE_MARK" '
        index($0, mark) { if (!folded) { match($0, /^ */); print substr($0, 1, RLENGTH) "@TRUSTED_NODES@" } folded = 1; next }
        { folded = 0; sub(/\r$/, ""); print }'
}

# `outrider node address` sets ALSO_TRUSTED to the address that a node is about to take.
unfold_nodes() {
    awk -v mark="$NODE_MARK" -v nodes="${SETTINGS[NODES]} ${ALSO_TRUSTED:-}" '
        !/^ *@TRUSTED_NODES@$/ { print; next }
        { match($0, /^ */); indent = substr($0, 1, RLENGTH); count = split(nodes, node, " ")
          for (i = 1; i <= count; i++) { sub(/.*=/, "", node[i]); print indent "- \"" node[i] "\"  " mark } }'
}

made_copy() { echo "${SETTINGS[BOLABADEN_STATE]}/made/${1##*/}"; } # PATH

is_edited() { [ -s "$ROOT$1" ] && ! fold_nodes <"$ROOT$1" | cmp -s - "$ROOT$(made_copy "$1")"; } # PATH

# Succeeds if this run has to read the owner's edits, or the owner's routers because the entry points change.
needs_outrider() {
    local etc=${SETTINGS[BOLABADEN_ETC]} file
    for file in traefik/{traefik.yml,dynamic/certificates.yaml} haproxy/base.cfg; do
        if is_edited "$etc/$file"; then return 0; fi
    done
    has_profile edge && [ -e "$ROOT$etc/traefik/traefik.yml" ] && ! installers_entry_points | cmp -s - "$ROOT$(entry_points_record)"
}

# A backup up to 0.4.0 has hard-stop-after in base.cfg. If the owner has changed or deleted that line, it leaves the merge base together with
# its comment. The owner's version then counts as an addition, and does not conflict with the line's removal.
without_owned_clock() { # FILE
    if grep -qE '^  hard-stop-after 30m[[:cntrl:]]?$' "$1"; then cat; else sed '/^  # What a long session may take/d; /^  hard-stop-after 30m$/d'; fi
}

is_loaded() { # PATH CHECKSUM'S PATH
    ! grep -qsxF -e "$1" -e "$2" "$(unfinished)" && sha256sum <"$ROOT$1" | cmp -s - "$ROOT$2"
}

# Has Outrider merge the file's edits with the directory's file next.
merge_edits() { # TEMPLATE PATH DIRECTORY
    local file=$ROOT$2 made nodes
    made=$ROOT$(made_copy "$2")
    if [ -e "$made" ]; then cat "$made"; else fill "$1" | for_discovery; fi | without_owned_clock "$file" >"$3/made"
    cat "$file" >"$3/present"
    read -r -a nodes <<<"${SETTINGS[NODES]} ${ALSO_TRUSTED:-}"
    if ! outrider_on "$3" update "$3" "$file" "${nodes[@]##*=}" >&2; then
        rm -r "$3"
        die "nothing was changed: your edits of $file cannot be merged, see above"
    fi
}

# Merges the new version on standard input into the file. The stored checksum covers the owner's edits too, so that they also cause a reload
# or restart. An edited file stays as it is in a dry run without the image, and on a node that runs no proxy.
put_merged() { # TEMPLATE PATH
    local made work loaded=no
    made=$(made_copy "$2") work=$(mktemp -d)
    cat >"$work/next"
    if ! is_edited "$2"; then
        unfold_nodes <"$work/next" >"$work/merged"
        installers_entry_points >"$work/entry-points"
    elif has_outrider; then
        merge_edits "$1" "$2" "$work"
    else
        if [[ $2 == */traefik.yml ]]; then NEXT_ENTRY_POINTS=$(loaded_entry_points "$ROOT$2"); fi
        rm -r "$work"
        return
    fi
    # shellcheck disable=SC2034 # entry-points.sh reads them
    if [[ $2 == */traefik.yml ]]; then NEXT_TRAEFIK=$(<"$work/merged") NEXT_ENTRY_POINTS=$(<"$work/entry-points"); fi
    if [ -e "$work/same" ] && is_loaded "$2" "$made.sha256"; then loaded=yes; fi
    LOADED=$loaded put 0644 0:0 "$2" <"$work/merged"
    put 0644 0:0 "$made" <"$work/next"
    sha256sum <"$work/merged" | LOADED=$loaded put 0644 0:0 "$made.sha256"
    rm -r "$work"
}

is_merged_anew() { touched "${SETTINGS[BOLABADEN_STATE]}/made/$1.sha256"; } # FILE NAME

loaded_home() { echo "${SETTINGS[BOLABADEN_STATE]}/made/loaded"; }

# Keeps the files that the programs have started with, so that `outrider apply` can tell an edit, and put it back.
remember_loaded() (
    cd "${SETTINGS[BOLABADEN_ETC]}" || exit
    install -d -m 700 "$(loaded_home)"
    cp -Lp --parents traefik/traefik.yml haproxy/base.cfg "$(loaded_home)"
    if [[ ${PLANNED[outrider]:-} != leave || ! -e $(loaded_home)/watcher.yaml ]]; then cp -Lp watcher.yaml "$(loaded_home)"; fi
)
