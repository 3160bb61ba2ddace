# shellcheck shell=bash disable=SC2004 # the arrays are associative
# `outrider restore`: a new host takes the place of a node that is lost. It joins as an added host does, and starts on the files of the
# node's backup. Sourced by node.sh.

check_backups_fleet() {
    local node
    [ "${BACKUP[NODE],,}" != "${SETTINGS[NODE]}" ] || die "nothing was changed: the backup is of this node, expected that of a lost one"
    for node in ${BACKUP[NODES],,}; do
        if is_member "${node%%=*}" && [ "${BACKUP[DOMAIN],,}" = "${SETTINGS[DOMAIN],,}" ]; then return; fi
    done
    die "nothing was changed: the backup is of another fleet, which had: ${BACKUP[NODES]}"
}

# Two hosts must not run as one node.
check_node_is_lost() { # TARGET NAME
    if [ "${HOST[installed]}" = yes ]; then
        [ "${HOST[NODE]:-}" = "$2" ] || die "nothing was changed: $1 is another node. First run: sudo outrider node remove $1"
    elif is_member "$2"; then
        ask_about "$2"
        if is_heard; then die "nothing was changed: $2 still answers at $(address_of "$2"). Stop that host for good first"; fi
        check_primary "$2=$(address_of "$2")"
    fi
}

# All nodes have Redis or none has, and the fleet may have switched it on or off since the backup.
restored_profiles() { words "${BACKUP[PROFILES]//redis/} $(if has_profile redis; then echo redis; fi)"; }

settle_restored_node() { # TARGET NAME
    local key address=${WISHED[NODE_ADDRESS]:-${HOST[NODE_ADDRESS]:-${HOST[address]}}}
    if [ -n "$address" ]; then
        check_family "${BACKUP[NODE_ADDRESS]}" "$address"
        MEMBERS=$(with_address "$MEMBERS" "$2" "$address")
    fi
    WISHED[NODE]=$2 WISHED[PROFILES]=$(restored_profiles)
    settle_new_node "$1"
    for key in DOMAIN ACME_EMAIL; do NEW[$key]=${BACKUP[$key]}; done
    for key in OUTRIDER_BUILD OUTRIDER_IMAGE; do NEW[$key]=${SETTINGS[$key]}; done
    NEW[BOLABADEN_ETC]=${HOST[etc]} NEW[BOLABADEN_STATE]=${BUNDLE_HOME%/*}
    # The backup may be older than the fleet's firewall rules.
    if [ "${SETTINGS[ADDRESS_GUARD]}" = yes ]; then NEW[ADDRESS_GUARD]=yes; fi
    take_primary
}

# Runs on the host. The install of uutils cannot overwrite a file from a pipe.
receive_file() { # PATH
    mkdir -p "${1%/*}" && (umask 077 && cat >"$1")
}

# This node also knows the lost one's sites that are newer than the backup.
start_restored_node() { # TARGET FILE [OPTION OF restore.sh]
    local file
    for file in "${SITE_FILES[@]}"; do
        file=${SETTINGS[BOLABADEN_STATE]}/outrider/$file
        if [ -f "$file" ] && [ ! -L "$file" ]; then call_on "$1" receive_file "$INCOMING/restored-by/${file##*/}" <"$file" || return; fi
    done
    call_on "$1" receive_file "$INCOMING/backup.tar.gz" <"$2" &&
        on "$1" bash "$INCOMING/helm-free-deploy/restore.sh" "$INCOMING/backup.tar.gz" "${NEW_OPTIONS[@]}" "${@:3}" </dev/null
}

# The restored node has none of the user's containers.
say_what_was_down() { # NAME
    if [ ! -s "$WORK/failed" ]; then return; fi
    say "status lists the sites that ran only on $1 until they run again. Before the restore it said:"
    sed 's/^/    /' "$WORK/failed"
}

restore_node() { # FILE TARGET
    local name images
    read_backup "$1"
    name=${BACKUP[NODE],,}
    check_backups_fleet
    meet_host "$2"
    check_node_is_lost "$2" "$name"
    check_public_address "$(lost_addresses "$1" call_on "$2" has_address)" "${WISHED[PUBLIC_ADDRESS]:-}"
    settle_restored_node "$2" "$name"
    make_new_options
    reach_living_members "$name"
    check_new_host "$2"
    images=$(images_to_bring "$2" "${NEW[PROFILES]}")
    say_how_to_add "$images" "start it on the files of $1"
    if [ "$DRY" = yes ]; then return; fi

    if outrider status --failed >"$WORK/failed" 2>&1 </dev/null; then : >"$WORK/failed"; fi
    prepare_host "$2" "$images" --move
    bring_edits start_restored_node "$2" "$1"
    begin_syncs "--await=+$name=${NEW[NODE_ADDRESS]}" "${LIVING[@]}"
    start_restored_node "$2" "$1" &>"$WORK/start" || start_failed
    await_new_node "$2"
    if has_profile redis; then sync_sentinels "+$name=${NEW[NODE_ADDRESS]}" "${LIVING[@]}"; fi
    [ "$FAILED" -eq 0 ] || exit 1
    say "$name is restored at ${NEW[NODE_ADDRESS]}; start your own containers there again"
    say_what_was_down "$name"
    grep -hsF "the lost host's" "$WORK"/{files-made,start} | sort -u || true
    if [ "${BACKUP[DNS]}" = none ] && [ -z "$(published_addresses "$1")" ]; then say "in DNS, put this host's public address in place of the lost one's"; fi
    pass_on_traefik_reports "${LIVING[@]}"
    pass_on_traefik_report "$name" "$WORK/start"
}
