# shellcheck shell=bash disable=SC2034 # settings.sh reads GIVEN
# Whether a node is public. Outrider sees a public address by itself, so only the owner's word goes into watcher.yaml. Sourced by settings.sh.

default_public() { if has_given_address && ! keeps_record; then echo yes; fi; }

has_given_address() { [ -n "${SETTINGS[PUBLIC_ADDRESS]}" ] && is_public_address "${SETTINGS[PUBLIC_ADDRESS]}"; }

# Runs on any host.
ipv4_addresses() { { ip -o -4 addr show scope global 2>/dev/null || true; } | awk '{ sub("/.*", "", $4); print $4 }' | paste -sd ' '; }

any_is_public() { # ADDRESSES
    local address
    for address in $1; do
        if is_public_address "$address"; then return 0; fi
    done
    return 1
}

# A cloud host behind NAT looks like a host at home, so only the owner can tell them apart.
owner_says_public() { # NODE
    local answer=''
    read -r -p "$1 has no public address. Are its sites meant for the internet, as on a cloud host behind NAT? [y/N] " answer || true
    [[ $answer =~ ^[yY] ]]
}

settle_public() { # INPUT
    if [ "$1" = no ] || ! is_new_node || [ -n "${SETTINGS[PUBLIC]}" ] || keeps_record; then return; fi
    if [ -z "$ROOT" ] && any_is_public "$(ipv4_addresses)"; then return; fi
    if owner_says_public "${SETTINGS[NODE]}"; then SETTINGS[PUBLIC]=yes GIVEN[PUBLIC]=yes; fi
}

public_line() {
    case ${SETTINGS[PUBLIC]} in
        yes) echo "public: true" ;;
        no) echo "public: false" ;;
    esac
}
