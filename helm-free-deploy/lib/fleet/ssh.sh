# shellcheck shell=bash
# Commands on other hosts. Each host gets one connection, so ssh asks for a password or about a new key once. Sourced by node.sh.

ssh_to() { # TARGET WORD...
    local options=(-o ControlPath="$WORK/ssh-%C" -o ConnectTimeout=5 -o ServerAliveInterval=5)
    ssh "${options[@]}" -T "${@:2}" -- "$1" ${REMOTE_COMMAND:+"$REMOTE_COMMAND"} 8>&- 9<&-
}

CONNECTED=()

# Opens the shared connection. ssh may prompt only if there is a terminal. Its error messages go to $WORK/ssh.
connect() { # TARGET
    local asking=(-o BatchMode=yes)
    if [ -t 0 ]; then asking=(); fi
    if [[ " ${CONNECTED[*]} " == *" $1 "* ]]; then return; fi
    ssh_to "$1" "${asking[@]}" -o ControlMaster=yes -o ControlPersist=1h -fN -E "$WORK/ssh" &>/dev/null || return
    CONNECTED+=("$1")
}

why_no_connection() { tail -n 1 "$WORK/ssh" | tr -d '\r'; }

close_connections() {
    local target
    for target in "${CONNECTED[@]}"; do ssh_to "$target" -O exit &>/dev/null || true; done
}

# Runs a command on TARGET as root. Each word is quoted, so that it arrives unchanged in any login shell.
on() { # TARGET WORD...
    local word command=''
    for word in "${@:2}"; do command+=" '${word//\'/\'\\\'\'}'"; done
    if [[ $1 == *@* && $1 != root@* ]]; then command="sudo -n$command"; fi
    REMOTE_COMMAND=$command ssh_to "$1" -o BatchMode=yes
}

# Runs a function of these scripts on TARGET.
call_on() { # TARGET FUNCTION ARGUMENT...
    on "$1" bash -c "set -euo pipefail; $(declare -f "$2"); $2 \"\$@\"" - "${@:3}"
}

# How each node was reached when it was added: NAME TARGET on a line.
targets_file() { echo "${SETTINGS[BOLABADEN_ETC]}/ssh-targets"; }

declare -A REACHED=()

# Connects to a member. Tries the ssh target that it was added with, then root at its private address.
reach() { # NAME=ADDRESS
    local target
    for target in $(awk -v name="${1%%=*}" '$1 == name { print $2 }' "$(targets_file)" 2>/dev/null) "root@${1#*=}"; do
        if connect "$target"; then
            REACHED[${1%%=*}]=$target
            return
        fi
    done
    return 1
}

target_of() { echo "${REACHED[${1%%=*}]:-root@${1#*=}}"; } # NAME=ADDRESS

# Records the node's ssh target. Without TARGET, removes the node's line.
note_target() { # NAME [TARGET]
    {
        awk -v name="$1" '$1 != name' "$(targets_file)" 2>/dev/null || true
        if [ $# -gt 1 ]; then echo "$1 $2"; fi
    } >"$WORK/targets"
    install -m 644 "$WORK/targets" "$(targets_file)"
}
