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

# A node that keeps its own DNS record would publish the public address of the host that is gone.
check_public_address() { # NEW ADDRESS GIVEN PUBLIC ADDRESS
    local public=${BACKUP[PUBLIC_ADDRESS]}
    if [ -n "$public" ] && [ -z "$2" ] && [ "$1" != "${BACKUP[NODE_ADDRESS]}" ] && [ "$public" != "${BACKUP[NODE_ADDRESS]}" ]; then
        die "nothing was changed: ${BACKUP[NODE]} had the public address $public. Give that of the new host by --public-address"
    fi
}
