# shellcheck shell=bash
# The archive of `outrider backup`: backup.env with all of the node's settings, etc/ and state/. Sourced by backup.sh, restore.sh and node.sh.

# The files of Outrider's state that say which sites each node has.
# shellcheck disable=SC2034 # for the scripts that source this
SITE_FILES=({discovered,containers,gone}.json)

# Reads the settings of a backup into BACKUP.
declare -A BACKUP=()
read_backup() { # FILE
    local lines line key
    [[ -f $1 && -r $1 ]] || die "$1 cannot be read, expected a file of 'outrider backup'"
    lines=$(tar -xzOf "$1" backup.env 2>/dev/null) || die "$1 is cut short or no backup, expected a file of 'outrider backup'"
    while IFS= read -r line; do
        if [[ $line =~ ^[A-Z_]+= ]]; then BACKUP[${line%%=*}]=${line#*=}; fi
    done <<<"$lines"
    for key in "${!BACKUP[@]}"; do
        if [[ " ${KEYS[*]} " != *" $key "* ]]; then continue; fi
        [[ ${BACKUP[$key]} =~ $(pattern_of "$key") ]] || die "$1 has $key '${BACKUP[$key]}', which is not $(explain "$key")"
    done
    refuse_downgrade "the backup of ${BACKUP[NODE]}" "${BACKUP[VERSION]}" "$(version_of "$HERE")"
}

# Prints the addresses that the backup's watcher.yaml has for the node's DNS records. It prints none until Outrider's image is there.
published_addresses() { # FILE
    local watcher
    watcher=$(mktemp)
    tar -xzOf "$1" etc/watcher.yaml >"$watcher"
    keys_of "$watcher" | sed -nE 's/^dns: address: (static: )?([0-9A-Fa-f.:]+)$/\2/p'
    rm "$watcher"
}

# Prints those of them that the new host lacks. The node's private address is replaced anyway.
lost_addresses() { # FILE COMMAND THAT TELLS WHETHER THE HOST HAS AN ADDRESS...
    local address
    for address in $(published_addresses "$1"); do
        if [ "$address" != "${BACKUP[NODE_ADDRESS]}" ] && ! "${@:2}" "$address" </dev/null; then echo "$address"; fi
    done
}

# A node that keeps its own DNS record would publish the public address of the host that is gone.
check_public_address() { # LOST ADDRESSES GIVEN PUBLIC ADDRESS
    if [ -n "$1" ] && [ -z "$2" ]; then
        die "nothing was changed: ${BACKUP[NODE]} publishes $(words "$1") in DNS. Repeat this with --public-address and the new host's public address, even if that is the same"
    fi
}
