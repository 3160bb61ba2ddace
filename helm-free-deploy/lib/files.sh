# shellcheck shell=bash
# Creates or corrects files and directories, only where they differ. With WRITE=no the functions only record what they would change. Sourced
# by all scripts of the bundle.

# Run the last command of a pipeline in this shell, so that `... | put` can update CHANGES and TOUCHED.
shopt -s lastpipe

ROOT='' WRITE=no LOADED=no
CHANGES=()
declare -A TOUCHED=()

writing() { [ $WRITE = yes ]; }

changed() { CHANGES+=("$1"); }

# Corrects a path's mode and owner. It follows links, because the node's owner may keep a file or the data elsewhere.
rights() { # MODE OWNER PATH
    local present
    present=$(stat -L -c '%a %u:%g' "$3")
    if [ $EUID -eq 0 ] && [ "${present#* }" != "$2" ]; then
        if writing; then
            chown "$2" "$3"
            chmod "$1" "$3"
        fi
        changed "$3: owner $2"
    fi
    if [ "${present% *}" != "${1#0}" ]; then
        if writing; then chmod "$1" "$3"; fi
        changed "$3: mode $1"
    fi
}

directory() { # MODE OWNER PATH
    if [ ! -d "$ROOT$3" ]; then
        changed "$ROOT$3"
        if ! writing; then return; fi
        mkdir -p "$ROOT$3"
        # A new directory's owner and mode are not listed as separate changes. chown comes first, because it can clear the setgid bit.
        if [ $EUID -eq 0 ]; then chown "$2" "$ROOT$3"; fi
        chmod "$1" "$ROOT$3"
        return
    fi
    rights "$1" "$2" "$ROOT$3"
}

# Replaces a file by standard input if that differs. It writes beside the file and renames, so that no reader sees half of it.
# With LOADED=yes the change means nothing to the program that reads the file, which is then neither reloaded nor restarted.
put() { # MODE OWNER PATH
    local path=$ROOT$3 next present='' draft LC_ALL=C
    IFS= read -r -d '' next || true
    if [ -r "$path" ]; then IFS= read -r -d '' present <"$path" || true; fi
    if [ -r "$path" ] && [ "$next" = "$present" ]; then
        rights "$1" "$2" "$path"
        return
    fi
    changed "$path"
    if [ "$LOADED" = no ]; then TOUCHED[$3]=yes; fi
    if writing; then
        if [ ! -d "${path%/*}" ]; then mkdir -p "${path%/*}"; fi
        if [ "$LOADED" = no ]; then echo "$3" >>"$(unfinished)"; fi
        draft=$(mktemp)
        printf '%s' "$next" >"$draft"
        install -m "$1" "$draft" "$path.next"
        rm "$draft"
        if [ $EUID -eq 0 ]; then chown "$2" "$path.next"; fi
        mv "$path.next" "$path"
    fi
}

# Like put, but keeps the content of an existing file, which the owner or a program may have changed.
put_once() { # MODE OWNER PATH
    if [ -e "$ROOT$3" ]; then
        cat >/dev/null
        rights "$1" "$2" "$ROOT$3"
    else
        put "$@"
    fi
}

# Prints the path of the list of written files that the containers have not loaded yet. After an interrupted run, the next run reads the
# list to know what to reload.
unfinished() { echo "$ROOT${SETTINGS[BOLABADEN_STATE]}/.unfinished"; }

remember_unfinished() {
    local path
    if [ ! -r "$(unfinished)" ]; then return; fi
    while read -r path; do TOUCHED[$path]=yes; done <"$(unfinished)"
}

touched() { # PREFIX
    local path
    for path in "${!TOUCHED[@]}"; do
        if [[ $path == "$1"* ]]; then return 0; fi
    done
    return 1
}
