# shellcheck shell=bash
# Files outside the node's own directories: a kernel setting and the command `outrider`. Sourced by bootstrap.sh and uninstall.sh.

COMMAND=/usr/local/bin/outrider

# Prints the name of the sysctl that lets the proxies and other containers bind the private address before it is up. That address may come
# up later than Docker.
nonlocal_bind() {
    local version=4
    if [[ ${SETTINGS[NODE_ADDRESS]} == *:* ]]; then version=6; fi
    echo "net.ipv$version.ip_nonlocal_bind"
}

make_host_files() {
    local setting file
    setting=$(nonlocal_bind)
    printf '%s\n' "# Made by bootstrap.sh: what listens at ${SETTINGS[NODE_ADDRESS]} may start before that address is up." "$setting = 1" |
        put 0644 0:0 /etc/sysctl.d/60-outrider.conf
    file=/proc/sys/${setting//./\/}
    if [ -z "$ROOT" ] && [ "$(<"$file")" != 1 ]; then
        changed "$setting = 1"
        if writing && ! echo 1 2>/dev/null >"$file"; then
            warn "$setting cannot be set here: a container that publishes at ${SETTINGS[NODE_ADDRESS]} stays dead when that comes up after Docker"
        fi
    fi
    if runs_outrider; then make_command; fi
}

make_command() {
    if [ -e "$ROOT$COMMAND" ] && ! grep -q 'Made by bootstrap.sh' "$ROOT$COMMAND"; then
        warn "$ROOT$COMMAND is not of bootstrap.sh and is left alone; what it would be: $HERE/outrider/command.in"
        return
    fi
    fill outrider/command.in | put 0755 0:0 "$COMMAND"
}
