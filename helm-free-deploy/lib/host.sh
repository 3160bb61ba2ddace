# shellcheck shell=bash
# Files outside the node's own directories: a kernel setting and the command `outrider`. Sourced by bootstrap.sh and uninstall.sh.

COMMAND=/usr/local/bin/outrider
COMMAND_LINK=/usr/bin/outrider
SYSCTL_FILE=/etc/sysctl.d/60-outrider.conf

# Prints the name of the sysctl that lets the proxies and other containers bind the private address before it is up. That address may come
# up later than Docker.
nonlocal_bind() {
    local version=4
    if [[ ${SETTINGS[NODE_ADDRESS]} == *:* ]]; then version=6; fi
    echo "net.ipv$version.ip_nonlocal_bind"
}

is_foreign() { exists "$1" && ! is_marked "$1"; } # FILE

make_host_files() {
    local setting file
    setting=$(nonlocal_bind)
    if is_foreign "$ROOT$SYSCTL_FILE"; then
        warn "$ROOT$SYSCTL_FILE was not written by bootstrap.sh and is left alone; see that it has: $setting = 1"
    else
        printf '%s\n' "# Made by bootstrap.sh: what listens at ${SETTINGS[NODE_ADDRESS]} may start before that address is up." "$setting = 1" |
            put 0644 0:0 $SYSCTL_FILE
    fi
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
    if is_foreign "$ROOT$COMMAND"; then
        warn "$ROOT$COMMAND was not written by bootstrap.sh and is left alone; what it would be: $BUNDLE/outrider/command.in"
        return
    fi
    fill outrider/command.in | put 0755 0:0 "$COMMAND"
    if ! sudo_misses_command || [ "$(readlink "$ROOT$COMMAND_LINK")" = $COMMAND ]; then return; fi
    if exists "$ROOT$COMMAND_LINK" || [ ! -w "$ROOT${COMMAND_LINK%/*}" ]; then
        warn "sudo does not look in ${COMMAND%/*}: add that to secure_path by visudo, or type sudo $COMMAND"
    else
        changed "$ROOT$COMMAND_LINK"
        if writing; then ln -s $COMMAND "$ROOT$COMMAND_LINK"; fi
    fi
}

# On RHEL and its kin, sudo's path lacks /usr/local/bin.
sudo_misses_command() {
    { cat "$ROOT"{,/usr}/etc/sudoers{,.d/*} 2>/dev/null || true; } | grep -E '^[^#]*secure_path\s*=' | grep -vF "${COMMAND%/*}" >/dev/null
}
