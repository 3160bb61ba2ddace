# shellcheck shell=bash
# Entry points that were renamed or removed. Traefik drops each router that names only such an entry point. So the owner's routers are
# checked first, and Outrider's are carried over. Sourced by settings.sh.

# Each name that Traefik loses, with the name that its address has next. That is empty for a removed entry point.
declare -A SUCCESSOR=()

entry_points_record() { echo "${SETTINGS[BOLABADEN_STATE]}/made/entry-points"; }

# Earlier releases kept no record, but a checksum that tells whether traefik.yml was edited since their last run.
loaded_entry_points() { # FILE
    local made=$ROOT${SETTINGS[BOLABADEN_STATE]}/made/traefik.yml
    if [ -e "$ROOT$(entry_points_record)" ]; then
        cat "$ROOT$(entry_points_record)"
    elif [ ! -e "$1" ] || ! has_outrider; then
        return 0
    elif sha256sum <"$1" | cmp -s - "$made.sha256"; then
        entry_points <"$1"
    elif [ -e "$made" ]; then
        unfold_nodes <"$made" | entry_points
    fi
}

# Call this before traefik.yml is written, so that a run that ends half-way does not lose the former names.
record_entry_points() { # FILE
    if has_profile edge && [ -e "$1" ]; then loaded_entry_points "$1" | LOADED=yes put 0644 0:0 "$(entry_points_record)"; fi
}

has_entry_point() { [[ $'\n'$(next_entry_points) == *$'\n'"$1 "* ]]; } # NAME

# Prints a line for each router in a label or in a file of the owner's: its entry points, a tab, and its place.
owners_routers() {
    local containers=()
    if [ -z "$ROOT" ]; then readarray -t containers < <(docker ps -a --filter label=traefik.enable --format '{{.ID}}'); fi
    if [ ${#containers[@]} -gt 0 ]; then
        # shellcheck disable=SC2016 # for Docker
        docker inspect -f '{{range $key, $value := .Config.Labels}}{{$.Name}} {{$key}} {{println $value}}{{end}}' "${containers[@]}" |
            sed -En 's,^/([^ ]+) (traefik\.[a-z]+\.routers\.[^ ]+\.entrypoints) (.*),\3\tthe label \2 of the container \1,Ip'
    fi
    if has_outrider; then routers_in_files; fi
}

routers_in_files() {
    local dynamic=${SETTINGS[BOLABADEN_ETC]}/traefik/dynamic work file exit=0
    work=$(mktemp -d)
    mkdir "$work/dynamic"
    while IFS= read -r file; do
        if ! touched "$dynamic/$file"; then install -D -m 600 "$ROOT$dynamic/$file" "$work/dynamic/$file"; fi
    done < <(find -L "$ROOT$dynamic" -type f ! -uid 65532 -regex '.*\.\(ya?ml\|toml\)' -printf '%P\n')
    outrider_on "$work" routers "$work" "$ROOT$dynamic" >&2 && cat "$work/routers" || exit=$?
    rm -r "$work"
    return $exit
}

check_router() { # ENTRY POINTS, PLACE
    local name names next kept=no
    IFS=', ' read -r -a names <<<"$1"
    for name in "${names[@]}"; do
        if has_entry_point "$name"; then kept=yes; fi
    done
    for name in "${!SUCCESSOR[@]}"; do
        next=${SUCCESSOR[$name]}
        if [[ " ${names[*]} " != *" $name "* ]]; then continue; fi
        if [[ -n $next && " ${names[*]} " != *" $next "* ]]; then
            fail "the entry point $name becomes $next, but $2 still names $name" "first write both names there: $name,$next"
        elif [ $kept = no ]; then
            fail "the entry point $name is removed, but $2 still names it" "first remove that router, or keep the entry point"
        fi
    done
}

check_lost_entry_points() { # FILE
    local name address routers names place before=$FAILED
    while read -r name address _; do
        if has_entry_point "$name"; then continue; fi
        SUCCESSOR[$name]=$(next_entry_points | awk -v port="${address##*:}" '{ sub(/.*:/, "", $2) } $2 == port && !found++ { print $1 }')
        if grep -qE "^[^#]*\b(to|entryPoint): *[\"']?$name([\"', }]|\$)" <<<"$NEXT_TRAEFIK"; then
            fail "$1 no longer has the entry point $name, but names it after 'to:' or 'entryPoint:'" "change that line too"
        fi
        if [ -z "${SUCCESSOR[$name]}" ] && watcher_names "$name"; then
            fail "the entry point $name is removed, but watcher.yaml still names it" "keep the entry point, or first change that key"
        fi
    done < <(loaded_entry_points "$1")
    if [ ${#SUCCESSOR[@]} -eq 0 ]; then return; fi
    routers=$(owners_routers) || die "nothing was changed: your routers cannot be read, see above"
    while IFS=$'\t' read -r names place; do check_router "$names" "$place"; done <<<"$routers"
    if [ "$FAILED" -gt "$before" ] && [ -z "${GIVEN[ENTRY_POINTS]:-}" ]; then
        warn "Traefik reads $1 at its next start, such as after a reboot. Finish or undo your edit before that"
    fi
}

watcher_key() { echo "^([^#]*https?_entrypoint[\"']?: *[\"']?)$1([\"',}[:space:]]|\$)"; } # NAME

watcher_names() { grep -qsE "$(watcher_key "$1")" "$(etc_so_far)/watcher.yaml"; } # NAME

# Succeeds if an entry point of Outrider's routers gets another name.
renames_for_outrider() {
    local name
    for name in "${!SUCCESSOR[@]}"; do
        if watcher_names "$name"; then return 0; fi
    done
    return 1
}

# The old and the new Traefik read the same files, and each ignores the name that it lacks. Outrider has to be stopped meanwhile.
give_routers_both_names() {
    local name
    for name in "${!SUCCESSOR[@]}"; do
        if [ -z "${SUCCESSOR[$name]}" ]; then continue; fi
        find -H "$(etc_so_far)/traefik/dynamic" -maxdepth 1 -name '*.yaml' -uid 65532 \
            -exec sed -i "/^ *entryPoints: \[/ { /\"${SUCCESSOR[$name]}\"/! s/\"$name\"/&, \"${SUCCESSOR[$name]}\"/ }" {} +
    done
}

# Outrider follows watcher.yaml at once, so call this with WRITE=yes only when no Traefik with the old names runs.
finish_renaming() {
    local name file=${SETTINGS[BOLABADEN_ETC]}/watcher.yaml script=''
    if ! has_profile edge; then return; fi
    if renames_for_outrider; then
        for name in "${!SUCCESSOR[@]}"; do script+="s/$(watcher_key "$name")/\1${SUCCESSOR[$name]}\2/;"; done
        sed -E "$script" "$ROOT$file" | put 0644 0:0 "$file"
    fi
    next_entry_points | LOADED=yes put 0644 0:0 "$(entry_points_record)"
}
