# shellcheck shell=bash
# Lets Outrider write into the directory that the owner's Traefik reads. The directory and the owner's files keep their owner and group.
# Sourced by beside.sh.

# The arguments of find for Outrider's files there.
OUTRIDERS_FILES=(-mindepth 1 -maxdepth 1 -regextype posix-extended -regex '.*/(\.outrider.*|outrider(-(api|hop|passed|acme|orders|certificates))?\.yaml)')

# Prints the path of the file that records each directory's original mode, as lines of MODE PATH.
former_mode_file() { echo "$ROOT$(beside_home)/former-mode"; }

is_outriders_directory() { [ "$(fact DIRECTORY)" = "$(beside_home)/routes" ] || [ ! -d "$(fact DIRECTORY)" ]; }

group_may_write() { [ $((0$(stat -L -c %a "$1") & 070)) -eq $((070)) ]; } # DIRECTORY

# Succeeds if the directory's group is root's or its owner's personal group. Such a group usually has no other members.
has_private_group() { # DIRECTORY
    local user group uid gid
    read -r user group uid gid < <(stat -L -c '%U %G %u %g' "$1")
    [ "$gid" = 0 ] || [ "$uid" = "$gid" ] || { [ "$user" = "$group" ] && [ "$user" != UNKNOWN ]; }
}

check_traefiks_directory() {
    local path file
    path=$(fact DIRECTORY)
    if is_outriders_directory; then return; fi
    if ! group_may_write "$path" && ! has_private_group "$path"; then
        fail "Outrider writes into $path by its group $(stat -L -c %G "$path"), whose other members could then change Traefik's routes" \
            "sudo chgrp root '$path', or if they may: sudo chmod g+rwx '$path'"
    fi
    if stored_facts | grep -xF "DIRECTORY=$path" >/dev/null; then return; fi
    while IFS= read -r file; do
        fail "$file was not written by this node, and Outrider would overwrite it" "rename or delete that file"
    done < <(find -H "$path" "${OUTRIDERS_FILES[@]}" ! -empty 2>/dev/null)
}

# With the sticky bit, Outrider can replace and delete only its own files.
open_to_group() { # DIRECTORY
    if group_may_write "$1"; then return; fi
    changed "$1: its group may write, for Outrider"
    if ! writing; then return; fi
    echo "$(stat -L -c %a "$1") $1" >>"$(former_mode_file)"
    chmod g+rwx,+t "$1"
}

# If Traefik cannot read one file of the directory, it loads none. So Outrider's files get Traefik's group. outrider.yaml contains the hop's
# key, so it is created here with mode 0640, which Outrider keeps when it rewrites the file.
make_traefiks_directory() {
    local path file
    path=$(fact DIRECTORY)
    if is_outriders_directory; then directory 0750 "65532:$(fact GROUP)" "$path"; else open_to_group "$path"; fi
    put_once 0640 "65532:$(fact GROUP)" "$path/outrider.yaml" </dev/null
    if [ $EUID -ne 0 ]; then return; fi
    while IFS= read -r -d '' file; do
        changed "$file: owner 65532:$(fact GROUP)"
        if writing; then chown -h "65532:$(fact GROUP)" "$file"; fi
    done < <(find -H "$ROOT$path" "${OUTRIDERS_FILES[@]}" ! \( -uid 65532 -gid "$(fact GROUP)" \) -print0 2>/dev/null)
}

# Removes Outrider's files and restores the directory's mode. Otherwise Traefik would keep sending visitors to a HAProxy that is gone.
leave_directory() { # DIRECTORY
    local mode path
    if [ ! -d "$1" ]; then return; fi
    find -H "$1" "${OUTRIDERS_FILES[@]}" -exec rm -rf {} +
    while read -r mode path; do
        if [ "$path" = "$1" ]; then chmod "$mode" "$1"; fi
    done < <(cat "$(former_mode_file)" 2>/dev/null)
}
