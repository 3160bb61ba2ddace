# shellcheck shell=bash disable=SC2034,SC2004 # plan.sh reads OVERWRITTEN, which is associative
# Brings the owner's edits to a host that is added or restored. Sourced by node.sh.

# Sets HAS_EDITS, and validates the edits before a host joins. A host that runs as a node already gets them by `outrider apply`.
HAS_EDITS=no
look_for_edits() {
    local file
    if [[ -n ${HOST[build]} || ${NEW[PROFILES]} != *@(edge|beside)* ]]; then return; fi
    [ ! -d "$(trial_home)" ] || die "nothing was changed: an 'outrider apply' was interrupted on this node. First run it again"
    read_own_settings
    installers_watcher "$WORK/here" >"$WORK/here/made/watcher.yaml"
    files_in "$WORK/here/next" | while IFS= read -r file; do
        if is_configuration "$file" && ! is_same "$WORK"/here/{next,made}/"$file"; then HAS_EDITS=yes; fi
    done
    if [[ -s $WORK/here/editions || -e $WORK/here/next/secrets.env ]]; then HAS_EDITS=yes; fi
    if [ $HAS_EDITS = no ]; then return; fi
    # This node's Traefik runs on its files, whether Outrider knows all their keys or not.
    ANYWAY=yes validate_own_settings
    check_addresses_beforehand
}

# The host has no files to compare yet. It will have those of the installer, or of the backup.
check_addresses_beforehand() {
    local host=$WORK/joining file
    mkdir -p "$host/present"
    cp -a "$WORK/here/made/." "$host/present"
    if [ "$ACTION" = restore ]; then
        tar -C "$host/present" --strip-components 1 -xzf - etc/{watcher.yaml,haproxy,traefik} <"${SUBJECTS[0]}"
    fi
    cp -a "$WORK/here/next" "$host/next"
    cp -a "$WORK/here/next" "$host/merged"
    echo "NODES=${NEW[NODES]}" >"$host/facts"
    files_in "$host/next" | while IFS= read -r file; do
        if ! is_local "$host/present/$file" && [[ $file != traefik/* || ${NEW[PROFILES]} == *edge* ]]; then echo "change $file"; fi
    done >"$host/plan"
    check_addresses "$host" "${NEW[NODE]}"
    end_if_failed
}

# A backup may have a secret that was revoked since, so the fleet's named files win.
prefer_fleets_secrets() {
    local file
    files_in "$WORK/here/next" | while IFS= read -r file; do
        if ! is_configuration "$file"; then OVERWRITTEN[$file]=yes; fi
    done
}

# The host gets the edits before its first start, so that it never serves without the fleet's access control. A restored node keeps the
# conflicting files of its backup, because the restore must go on.
bring_edits() { # FUNCTION THAT STARTS THE NODE, TARGET, ITS FURTHER ARGUMENT...
    local name=${NEW[NODE]} node=$WORK/nodes/${NEW[NODE]}
    if [ $HAS_EDITS = no ]; then return; fi
    "$@" --no-start &>"$WORK/start" || { start_failed && exit 1; }
    mv "$WORK/start" "$WORK/files-made"
    # Beside the owner's Traefik, watcher.yaml is made only once the host has Outrider's image.
    if ! on "$2" test -e "${HOST[etc]}/watcher.yaml" </dev/null; then
        warn "$name starts without your edits. Afterwards, run: sudo outrider apply"
        return
    fi
    prefer_fleets_secrets
    must "the settings of $name cannot be compared" fetch_settings "$name" "$2"
    must "the settings of $name cannot be compared" write_plans "$node"
    ANYWAY=yes show_plan "$name" || step_failed "the files of $name would have an error" "correct that file here or there, and run this again"
    check_addresses "$node" "$name"
    [ "$FAILED" -eq 0 ] || exit 1
    if grep -q '^conflict ' "$node/plan"; then
        warn "$name keeps its version of each conflicting file. To discard it: $(overwrite_command "$node" conflict)"
    fi
    store_history "$WORK/here/history"
    send_change "$name" "$2" --store || step_failed "the edited settings cannot be copied"
    # The start must not undo what `follow_dns` has written into node.env.
    if grep -q '^[^#]*secrets/cf_api_token' "$node/merged/watcher.yaml"; then NEW_OPTIONS+=(--set DNS=cloudflare); fi
    if ! has_dns "$node/merged"; then NEW_OPTIONS+=(--set DNS=none); fi
}
