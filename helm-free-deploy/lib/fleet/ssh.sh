# shellcheck shell=bash
# Commands on other hosts. Each host gets one connection, so ssh asks for a password or about a new key once. Sourced by node.sh and
# upgrade.sh.

# Makes the directory WORK, which has the connections' sockets and goes with them.
begin_work() {
    WORK=$(mktemp -d)
    trap 'close_connections; rm -rf "$WORK"' EXIT
    # Keep the original stderr for the trap: a signal may arrive while a step's output is redirected to a file.
    exec 8>&2
    trap 'say "stopped half-way: run this again, and it finishes what it began" >&8; exit 130' INT TERM
}

check_target() { # TARGET
    local user='([A-Za-z0-9_][A-Za-z0-9._-]*@)?' name='[A-Za-z0-9][A-Za-z0-9._-]*' ipv6='[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f:.]*'
    [[ $1 =~ ^$user($name|$ipv6)$ || $1 =~ ^ssh://$user($name|\[$ipv6\])(:[1-9][0-9]{0,4})?/?$ ]] ||
        die "'$1' is no host, expected root@10.8.0.2, ssh://root@10.8.0.2:2222 or the like"
}

host_of() { # TARGET
    local host=${1#ssh://}
    host=${host#*@}
    if [[ $1 == ssh://* ]]; then sed -E 's,(:[0-9]+)?/?$,,; s/^\[(.*)\]$/\1/' <<<"$host"; else echo "$host"; fi
}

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
    if [[ $1 == *@* && ${1#ssh://} != root@* ]]; then command="sudo -n$command"; fi
    REMOTE_COMMAND=$command ssh_to "$1" -o BatchMode=yes
}

# Runs a function of these scripts on TARGET. It may call installed_etc and version_of.
call_on() { # TARGET FUNCTION ARGUMENT...
    on "$1" bash -c "set -euo pipefail; $(declare -f installed_etc version_of "$2"); $2 \"\$@\"" - "${@:3}"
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

is_reached() { [ -n "${REACHED[${1%%=*}]:-}" ]; } # NAME=ADDRESS

# Runs on any node. Without TARGET, removes the node's line.
write_target() { # NAME [TARGET]
    local file
    file=${BOLABADEN_ETC:-$(installed_etc)}/ssh-targets
    {
        if [ -e "$file" ]; then awk -v name="$1" '$1 != name' "$file"; fi
        if [ $# -gt 1 ]; then echo "$1 $2"; fi
    } >"$file.next"
    chmod 644 "$file.next"
    mv "$file.next" "$file"
}

# Records the node's ssh target here and on the nodes that are reached, so that each of them can remove or upgrade it.
share_target() { # NAME [TARGET]
    local name
    write_target "$@"
    for name in "${!REACHED[@]}"; do
        if [ "$name" = "$1" ]; then continue; fi
        call_on "${REACHED[$name]}" write_target "$@" </dev/null || warn "$name could not save the ssh address of $1, see above"
    done
}

# A node that was reached at its private address is reached at the new one.
follow_target() { # NAME FORMER NEW
    local target
    target=$(awk -v name="$1" '$1 == name { print $2 }' "$(targets_file)" 2>/dev/null || true)
    if [ "$(host_of "$target")" = "$2" ]; then write_target "$1" "${target/"$2"/"$3"}"; fi
}

said_by() { sed -u "s/^\(bootstrap\|upgrade\|uninstall\|restore\):/$1:/"; } # NAME
