# shellcheck shell=bash
# The owner's compose.override.yaml, which must outlast the checkout and each copy of the scripts. Sourced by containers.sh.

own_override() { echo "$ROOT${SETTINGS[BOLABADEN_ETC]}/compose.override.yaml"; }

# Compose takes a relative path from the directory of compose.yaml, which is another one after the copy, and is replaced by each upgrade.
check_relative_paths() {
    if [ "$HERE" -ef "$BUNDLE" ] || [ ! -e "$(own_override)" ]; then return; fi
    if [ "$(compose config --hash '*')" != "$(compose --project-directory /nowhere config --hash '*' 2>/dev/null)" ]; then
        remove_compose_draft
        die "nothing was changed: your compose.override.yaml has a relative path, which leads into a directory of these scripts." \
            "Move that file or data to a lasting place, and write its whole path"
    fi
}
