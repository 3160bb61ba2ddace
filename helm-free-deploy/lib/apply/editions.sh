# shellcheck shell=bash disable=SC2153 # begin_work sets WORK
# The merge bases of `outrider apply`. Each file has a history of its own, as in git: a node that sends a changed or deleted file makes an
# edition of it, whose parents are the newest editions that the node knew. A node that takes the file also gets the editions that it lacks.
# The newest editions that two nodes share tell whose edit a difference is. Before the first one, the base is what the installer wrote.
#
# A history is a directory. Its index has a line "NAME PARENTS FILE", with tabs, for each edition. NAME/FILE has the text, and is missing
# for a deletion. A name begins with a counter, because the nodes' clocks may differ. Sourced by apply.sh and node.sh.

# A node that has missed more editions of a file than this is compared with the installer's files.
MAX_EDITIONS=50

history_home() { echo "${SETTINGS[BOLABADEN_STATE]}/made/history"; }

# Release 0.6.0 kept all files in each edition, and no index.
released_history() { echo "${SETTINGS[BOLABADEN_STATE]}/made/editions"; }

# Prints this node's index. An edition of 0.6.0 that lacks a file is no deletion, because its sender may have missed the file.
editions() {
    {
        if [ -d "$(released_history)" ]; then
            find "$(released_history)" -mindepth 2 -type f -printf '%P\n' | LC_ALL=C sort | awk -F / '
                /^[0-9]/ { file = substr($0, length($1) + 2); print $1 "\t" newest[file] "\t" file; newest[file] = $1 }'
        fi
        if [ -e "$(history_home)/index" ]; then cat "$(history_home)/index"; fi
    } | LC_ALL=C sort -ru
}

edition_path() { # NAME/FILE
    local home=${SETTINGS[BOLABADEN_STATE]}/made
    if [ -e "$home/editions/$1" ]; then echo "$home/editions/$1"; else echo "$home/history/$1"; fi
}

paths_of_editions() { awk -F '\t' '{ print $1 "/" $3 }'; } # with an index on standard input

editions_of() { FILE=$2 awk -F '\t' '$3 == ENVIRON["FILE"] { printf "%s ", $1 }' "$1/editions"; } # DIRECTORY FILE

# Prints the editions from which both lists descend, and which are no ancestors of another such edition. The newest comes first.
newest_common() { # FILE NAMES NAMES
    FILE=$1 awk -F '\t' -v first="$2" -v second="$3" '
        function add(set, names,    all, i) { for (i = split(names, all, " "); i > 0; i--) set[all[i]] = 1 }
        BEGIN { add(one, first); add(other, second) }
        $3 != ENVIRON["FILE"] { next }
        $1 in one { add(one, $2) }
        $1 in other { add(other, $2) }
        ($1 in one) && ($1 in other) { if (!($1 in older)) print $1; add(older, $1 " " $2) }' "$WORK/here/editions"
}

newest_editions() { # FILE
    local all
    all=$(editions_of "$WORK/here" "$1")
    words "$(newest_common "$1" "$all" "$all")"
}

# Copies a version of a file. A missing file is a version too.
copy_version() { # FROM TO
    if [ -e "$1" ]; then mkdir -p "${2%/*}" && cp "$1" "$2"; else rm -f "$2"; fi
}

# Writes the merge base of two lists of editions. Editions that were made side by side are merged. If they conflict, the newer one was
# sent with --overwrite, and counts.
write_base() { # FILE NAMES NAMES PATH INSTALLER'S VERSION
    local name merged='' work
    copy_version "$5" "$4"
    for name in $(newest_common "$1" "$2" "$3"); do
        if [ -z "$merged" ]; then
            copy_version "$(edition_path "$name/$1")" "$4"
        else
            work=$(mktemp -d -p "$WORK")
            write_base "$1" "$merged" "$name" "$work/base/${1##*/}" "$5"
            if merge_file "$4" "$work/base/${1##*/}" "$(edition_path "$name/$1")" >"$work/result"; then
                if [ ! -s "$work/result" ]; then rm "$work/result"; fi
                copy_version "$work/result" "$4"
            fi
        fi
        merged+=" $name"
    done
}

make_base() { # DIRECTORY OF THE OTHER NODE
    local file
    installers_watcher "$1" >"$1/made/watcher.yaml"
    cp -a "$1/made" "$1/base"
    cut -f 3 "$WORK/here/editions" | sort -u | while IFS= read -r file; do
        write_base "$file" "$(editions_of "$WORK/here" "$file")" "$(editions_of "$1" "$file")" "$1/base/$file" "$1/made/$file"
    done
}

# An edition has only the checksum of a secret, so that a replaced secret does not stay on the disk.
copy_as_edition() { # DIRECTORY FILE TO
    copy_version "$1/$2" "$3"
    if ! is_configuration "$2"; then filter_file "$3" sha256sum; fi
}

# Succeeds if the lack of that file on this node is a deletion. A secret may just be unnamed, and an owner's own Traefik has its files elsewhere.
can_be_deleted() { is_configuration "$1" && { has_profile edge || [[ $1 != traefik/* ]]; }; } # FILE

# Makes an edition of each file that has changed on this node, in $WORK/here/history, and stores them.
begin_editions() {
    local here=$WORK/here name file parents
    name=$(find "$WORK" -maxdepth 3 -name editions -exec cut -f 1 {} + | sort | tail -n 1)
    printf -v name '%08d-%.8s' $((10#0${name%%-*} + 1)) "$(random)"
    mkdir -p "$here/history"
    { files_in "$here"/{next,made} && cut -f 3 "$here/editions"; } | sort -u | while IFS= read -r file; do
        if [ ! -e "$here/next/$file" ] && ! can_be_deleted "$file"; then continue; fi
        parents=$(newest_editions "$file")
        copy_as_edition "$here/next" "$file" "$here/history/$name/$file"
        if [[ -z $parents || $parents == *' '* || -n ${OVERWRITTEN[$file]:-} ]] ||
            ! is_same "$here/history/$name/$file" "$(edition_path "$parents/$file")"; then
            printf '%s\t%s\t%s\n' "$name" "$parents" "$file"
        fi
    done >"$here/history/index"
    store_history "$here/history"
}

# Copies the editions that the other node lacks into its history/.
copy_missed_editions() { # DIRECTORY OF THE OTHER NODE
    local path
    mkdir -p "$1/history"
    { grep -vxFf "$1/editions" "$WORK/here/editions" || true; } | tee "$1/missed" | paths_of_editions | while IFS= read -r path; do
        copy_version "$(edition_path "$path")" "$1/history/$path"
    done
}

# Succeeds if the other node's file follows this node's after the change.
is_merged_there() { # DIRECTORY OF THE OTHER NODE, FILE
    ! grep -qxF "conflict $2" "$1/plan" && ! is_local "$1/present/$2" &&
        { [ -e "$1/next/$2" ] || { can_be_deleted "$2" && [[ $2 != traefik/* || $(fact_of "$1" PROFILES) == *edge* ]]; }; }
}

# Adds the editions of `begin_editions` to the other node's history/, and writes its index.
complete_history() { # DIRECTORY OF THE OTHER NODE
    local line path
    paths_of_editions <"$WORK/here/history/index" | while IFS= read -r path; do copy_as_edition "$1/next" "${path#*/}" "$1/history/$path"; done
    cat "$1/missed" "$WORK/here/history/index" | while IFS= read -r line; do
        if is_merged_there "$1" "${line##*$'\t'}"; then echo "$line"; fi
    done >"$1/history/index"
}

# Adds the editions of a history to this node's. They count once the index is replaced.
store_history() { # DIRECTORY
    local home path
    home=$(history_home)
    if [ ! -s "$1/index" ]; then return; fi
    install -d -m 700 "$home"
    paths_of_editions <"$1/index" | while IFS= read -r path; do copy_version "$1/$path" "$home/$path"; done
    : >"$WORK/expired"
    editions | LC_ALL=C sort -ru - "$1/index" | awk -F '\t' -v max=$MAX_EDITIONS -v expired="$WORK/expired" '
        !seen[$1, $3]++ { count[$3]++ }
        { if (count[$3] > max) print >expired; else print }' >"$home/index.next"
    flush "$home"
    mv "$home/index.next" "$home/index"
    sync "$home"
    paths_of_editions <"$WORK/expired" | while IFS= read -r path; do rm -f "$(edition_path "$path")"; done
    find "$home" -type d -empty -delete
}

# Copies the proxies' files as the installer has made them on this node.
copy_installers_files() { # NEW DIRECTORY
    local file made
    mkdir -p "$1"
    for file in haproxy/base.cfg traefik/{traefik.yml,dynamic/certificates.yaml}; do
        made=${SETTINGS[BOLABADEN_STATE]}/made/${file##*/}
        if [ -e "$made" ] && { has_profile edge || [[ $file != traefik/* ]]; }; then unfold_nodes <"$made" | install -D /dev/stdin "$1/$file"; fi
    done
}

# Prints the watcher.yaml that the installer would write here. What only this node got by an option is left out, and so counts as an edit.
# shellcheck disable=SC2030,SC2034 # the functions that are called here read these variables
installers_watcher() ( # DIRECTORY OF THE OTHER NODE
    if is_beside; then FACTS=$(stored_facts); fi
    if [ "$(fact_of "$1" DNS)" = none ]; then SETTINGS[DNS]=none; fi
    CA_FILE=$(grep -l 'ca_file: ca\.pem' "$1/present/watcher.yaml" || true)
    ROOT=$WORK/new-host
    echo secrets/peers_token | copy_files "${SETTINGS[BOLABADEN_ETC]}" "$ROOT${SETTINGS[BOLABADEN_ETC]}"
    new_watcher
    missing_watcher_lines
)
