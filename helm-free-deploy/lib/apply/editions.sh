# shellcheck shell=bash disable=SC2153 # begin_work sets WORK
# Stores the editions of the shared files, from which `outrider node plan` takes its merge bases. A node that sends a changed or deleted file
# makes an edition of it. A node that takes the file also gets the editions that it lacks.
#
# A history is a directory. Its index has a line "NAME PARENTS FILE", with tabs, for each edition. NAME/FILE has the text, and is missing
# for a deletion. Sourced by apply.sh and node.sh.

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

# Copies a version of a file. A missing file is a version too.
copy_version() { # FROM TO
    if [ -e "$1" ]; then mkdir -p "${2%/*}" && cp "$1" "$2"; else rm -f "$2"; fi
}

copy_editions() { # NEW DIRECTORY
    local home
    mkdir -p "$1"
    for home in "$(history_home)" "$(released_history)"; do
        if [ -d "$home" ]; then cp -R "$home/." "$1"; fi
    done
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
