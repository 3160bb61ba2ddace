# shellcheck shell=bash
# What belongs to the installer in BOLABADEN_ETC and BOLABADEN_STATE, which may hold the owner's files too. bootstrap.sh takes over no
# entry that it did not make, and uninstall.sh deletes none. Sourced by both.

ETC_DIRECTORIES=(traefik haproxy docker-filter prometheus loki alloy grafana)

# Each directory of BOLABADEN_STATE that a program fills, and the user whose files those are. The filter makes only sockets.
declare -A USER_OF=([haproxy-run]=99 [docker-filter]=65532 [outrider]=65532 [redis]=999 [sentinel]=999 [prometheus]=65534
    [loki]=10001 [alloy]=0 [grafana]=472)

TOP_MARK=.made-by-bootstrap

exists() { [ -e "$1" ] || [ -L "$1" ]; } # PATH

is_marked() { grep -qsiE 'made( once)? by bootstrap\.sh|bootstrap\.sh wrote' "$1"; } # FILE

# A directory with the project's name is the node's alone, so its owner may put files there before the first run.
is_dedicated() { [ "$(basename "$1")" = bolabaden ]; } # DIRECTORY

is_open_to_all() { [ $((0$(stat -L -c %a "$1") & 5)) -eq 5 ]; } # DIRECTORY

# Prints the entries of BOLABADEN_ETC that bootstrap.sh would take over. A node has a marked .env or traefik.yml.
foreign_settings() {
    local etc=$ROOT${SETTINGS[BOLABADEN_ETC]} name
    if is_marked "$etc/.env"; then return; fi
    for name in .env traefik/traefik.yml; do
        if exists "$etc/$name" && ! is_marked "$etc/$name"; then echo "$etc/$name"; fi
    done
    if is_dedicated "$etc" || is_marked "$etc/traefik/traefik.yml"; then return; fi
    for name in "${ETC_DIRECTORIES[@]}" beside; do
        if exists "$etc/$name"; then echo "$etc/$name"; fi
    done
    # A further host gets the registry and the fleet's secrets before its first run.
    if exists "$etc/registry" && [ ! -e "$etc/registry/services.yaml" ]; then echo "$etc/registry"; fi
    find -H "$etc/secrets" -mindepth 1 -maxdepth 1 ! -name peers_token ! -name redis_password ! -name cf_api_token ! -name registry \
        2>/dev/null || true
}

# The same for BOLABADEN_STATE. It is the node's if .env names it, or if the owner has moved the node's data there.
foreign_state() {
    local etc=$ROOT${SETTINGS[BOLABADEN_ETC]} state=${SETTINGS[BOLABADEN_STATE]} name
    if is_dedicated "$state" || is_marked "$ROOT$state/made/traefik.yml" || grep -qsxF "BOLABADEN_STATE=$state" "$etc/.env"; then return; fi
    for name in traefik made "${!USER_OF[@]}"; do
        if exists "$ROOT$state/$name"; then echo "$ROOT$state/$name"; fi
    done
}

refuse_foreign() { # KEY ENTRIES
    if [ -z "$2" ]; then return; fi
    die "nothing was changed: $1 has $(words "$2"), which bootstrap.sh did not make and would take over. Move that away, or set $1 to a" \
        "directory of the node's own, such as ${SETTINGS[$1]%/}/bolabaden"
}

check_directories() {
    local etc=${SETTINGS[BOLABADEN_ETC]}
    refuse_foreign BOLABADEN_ETC "$(foreign_settings)"
    refuse_foreign BOLABADEN_STATE "$(foreign_state)"
    if [ "$(readlink -m "$ROOT$etc")" = "$(readlink -m "$ROOT${SETTINGS[BOLABADEN_STATE]}")" ] && ! is_marked "$ROOT$etc/.env"; then
        die "BOLABADEN_ETC and BOLABADEN_STATE are both $etc, expected two directories"
    fi
    if [ -d "$ROOT$etc" ] && ! is_dedicated "$etc" && ! is_open_to_all "$ROOT$etc"; then
        die "nothing was changed: Outrider's user cannot read $ROOT$etc. Run: sudo chmod o+rx $ROOT$etc; or set BOLABADEN_ETC to $etc/bolabaden"
    fi
}

# Makes the two directories. One that is there keeps its owner, and its mode unless Outrider could not read its settings.
make_top_directories() {
    local etc=${SETTINGS[BOLABADEN_ETC]} path
    for path in "${SETTINGS[BOLABADEN_STATE]}" "$etc"; do
        if [ ! -d "$ROOT$path" ]; then
            directory 0755 0:0 "$path"
            if ! is_dedicated "$path"; then
                echo "Made by bootstrap.sh, so uninstall.sh removes this directory when it is empty." | put 0644 0:0 "$path/$TOP_MARK"
            fi
        fi
    done
    if [ -d "$ROOT$etc" ] && ! is_open_to_all "$ROOT$etc"; then
        changed "$ROOT$etc: all users may read"
        if writing; then chmod o+rx "$ROOT$etc"; fi
    fi
}
