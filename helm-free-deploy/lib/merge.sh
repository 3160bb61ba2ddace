# shellcheck shell=bash
# Files that both bootstrap.sh and the node's owner write. bootstrap.sh keeps a copy of what it has made, and carries the owner's changes
# over to the next version by a three-way merge. Sourced by bootstrap.sh.

# The lines with the nodes' addresses are folded into one placeholder for the merge, so that a new node never conflicts with an edit of a
# neighbouring line.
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

# Prints what the traefik.yml on standard input means to Traefik, or would mean with one more node.
effective_settings() { awk -v mark="$NODE_MARK" -v also="${1:-}" -f "$HERE/lib/effective.awk"; } # [ADDRESS]

# Adds to each placeholder the key that it belongs to. Otherwise diff may take one list for another, and move the owner's addresses.
name_lists() { awk '/^ *(proxyProtocol|forwardedHeaders):/ { key = $1 } /^ *@TRUSTED_NODES@$/ { $0 = $0 key } { print }'; }

merge_neighbours() { # DIRECTORY
    diff "$1/made" "$1/yours" >"$1/yours.diff" || true
    diff "$1/made" "$1/next" >"$1/new.diff" || true
    awk -f "$HERE/lib/merge.awk" "$1/yours.diff" "$1/new.diff" "$1/made" >"$1/neighbours" && mv "$1/neighbours" "$1/joined"
}

# Merges the files yours and next, which both began as made, into joined.
merge_versions() { # DIRECTORY
    diff3 -m -E -L yours -L before -L new "$1/yours" "$1/made" "$1/next" >"$1/joined" || merge_neighbours "$1"
}

# A backup up to 0.4.0 has hard-stop-after in base.cfg. If the owner has changed or deleted that line, it leaves the merge base together with
# its comment. The owner's version then counts as an addition, and does not conflict with the line's removal.
without_owned_clock() { # FILE
    if grep -qE '^  hard-stop-after 30m[[:cntrl:]]?$' "$1"; then cat; else sed '/^  # What a long session may take/d; /^  hard-stop-after 30m$/d'; fi
}

# Succeeds if the proxy has loaded the present file, and the next one only adds or drops nodes that it trusts anyway.
means_the_same() { # PATH CHECKSUM'S PATH NEXT FILE
    [ -s "$ROOT$1" ] && ! grep -qsxF -e "$1" -e "$2" "$(unfinished)" && sha256sum <"$ROOT$1" | cmp -s - "$ROOT$2" &&
        [ "$(effective_settings <"$ROOT$1")" = "$(effective_settings <"$3")" ]
}

# Merges the new version on standard input into the file. The stored checksum covers the owner's edits too, so that they also cause a reload
# or restart.
put_merged() { # TEMPLATE PATH [FILTER OF THE RESULT]
    local file=$ROOT$2 made=${SETTINGS[BOLABADEN_STATE]}/made/${2##*/} work loaded=no
    work=$(mktemp -d)
    cat >"$work/new"
    if [ ! -s "$file" ]; then
        cp "$work/new" "$work/merged"
    else
        if [ -e "$ROOT$made" ]; then cat "$ROOT$made"; else fill "$1" | for_discovery; fi | without_owned_clock "$file" | name_lists >"$work/made"
        fold_nodes <"$file" | name_lists >"$work/yours"
        name_lists <"$work/new" >"$work/next"
        if ! merge_versions "$work"; then
            sed -n '/^<<<<<<< /,/^>>>>>>> /s/^/    /p' "$work/joined" >&2
            rm -r "$work"
            die "nothing was changed: your change of $file touches lines that change now, see above." \
                "Write the new lines in place of yours, run this again, and then make your change anew"
        fi
        if ! sed 's/\(@TRUSTED_NODES@\)[A-Za-z]*:$/\1/' "$work/joined" | awk -f "$HERE/lib/trusted.awk" >"$work/merged"; then
            rm -r "$work"
            die "nothing was changed: the nodes' addresses cannot be added to your forwardedHeaders in $file." \
                "Write it without aliases, with each key and each address on a line of its own, and run this again"
        fi
    fi
    unfold_nodes <"$work/merged" | "${3:-cat}" >"$work/whole"
    if means_the_same "$2" "$made.sha256" "$work/whole"; then loaded=yes; fi
    LOADED=$loaded put 0644 0:0 "$2" <"$work/whole"
    put 0644 0:0 "$made" <"$work/new"
    sha256sum <"$work/whole" | LOADED=$loaded put 0644 0:0 "$made.sha256"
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
