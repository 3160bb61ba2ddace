# shellcheck shell=bash
# The merge bases of `outrider apply`. Each node keeps the editions that it has sent or taken. The newest edition that two nodes share tells
# whose edit a difference is, so a node that has missed a run neither loses edits nor reverts those of others. Before the first shared
# edition, the base is what the installer wrote. Sourced by apply.sh and node.sh.

# A node that has missed more editions than this is compared with the installer's files, which can only add conflicts.
MAX_EDITIONS=50

editions_home() { echo "${SETTINGS[BOLABADEN_STATE]}/made/editions"; }

editions() { if [ -d "$(editions_home)" ]; then ls "$(editions_home)"; fi; }

# An edition has only the checksums of secrets, so that a replaced secret does not stay on the disk.
make_edition() { # FILES NEW DIRECTORY
    local file
    cp -a "$1" "$2"
    files_in "$2" | while IFS= read -r file; do
        if ! is_configuration "$file"; then filter_file "$2/$file" sha256sum; fi
    done
}

store_edition() { # NAME DIRECTORY
    local home name
    home=$(editions_home)
    if [ -d "$home/$1" ]; then return; fi
    install -d -m 700 "$home"
    rm -rf "$home/.next"
    cp -a "$2" "$home/.next"
    mv "$home/.next" "$home/$1"
    for name in $(editions | head -n -$MAX_EDITIONS); do rm -rf "${home:?}/$name"; done
}

# Stores what this node shares now, and sets EDITION to its name. A counter orders the names, because the nodes' clocks may differ.
begin_edition() {
    local newest
    newest=$(find "$WORK" -maxdepth 3 -name editions -exec sort {} + | tail -n 1)
    EDITION=$newest
    make_edition "$WORK/here/next" "$WORK/here/edition"
    if [ -n "$newest" ] && diff -r "$WORK/here/edition" "$(editions_home)/$newest" &>/dev/null; then return; fi
    printf -v EDITION '%08d-%.8s' $((10#0${newest%%-*} + 1)) "$(random)"
    store_edition "$EDITION" "$WORK/here/edition"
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

make_base() { # DIRECTORY OF THE OTHER NODE
    local shared
    cp -a "$1/made" "$1/base"
    installers_watcher "$1" >"$1/base/watcher.yaml"
    shared=$(sort "$WORK/here/editions" "$1/editions" | uniq -d | tail -n 1)
    if [ -n "$shared" ]; then cp -a "$(editions_home)/$shared/." "$1/base"; fi
}
