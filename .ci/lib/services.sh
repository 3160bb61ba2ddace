# Sourced by .ci/packages: keeps the services of new Debian packages from starting, now and at the next boot.
# shellcheck shell=bash

POLICY=/usr/sbin/policy-rc.d

installed_packages() {
    dpkg-query -W -f '${db:Status-Status} ${Package}\n' | awk '$1 != "not-installed" && $1 != "config-files" { print $2 }' | sort -u
}

# The links by which systemd and SysV init start services.
boot_links() {
    { find /etc/systemd /etc/rc?.d -type l 2>/dev/null || true; } | sort
}

# Call this before the installation. It undoes itself when the script ends, also by a failure or a signal.
hold_services() {
    local answer=0
    packages_before=$(installed_packages) links_before=$(boot_links) own_policy=no
    trap 'restore_policy; disable_new_services' EXIT
    trap 'exit 1' HUP INT TERM
    # Debian starts a service when its package is installed, unless policy-rc.d exits with 101.
    if [ -x "$POLICY" ]; then "$POLICY" haproxy start >/dev/null 2>&1 || answer=$?; fi
    if [ $answer -eq 101 ]; then return; fi
    if [ -e "$POLICY" ]; then mv "$POLICY" "$POLICY.before-outrider"; fi
    own_policy=yes
    printf '#!/bin/sh\nexit 101\n' >"$POLICY"
    chmod 755 "$POLICY"
}

restore_policy() {
    if [ "$own_policy" = no ]; then return; fi
    rm -f "$POLICY"
    if [ -e "$POLICY.before-outrider" ]; then mv "$POLICY.before-outrider" "$POLICY"; fi
}

# A package enables its services, sockets and timers whatever the policy says. This does what "systemctl disable" would, and needs no
# systemd. Debian takes the result for the owner's choice, so an upgrade of the package keeps it.
disable_new_services() {
    local files link
    files=$(comm -13 <(echo "$packages_before") <(installed_packages) | xargs -r dpkg-query -L | sed 's,.*/,,')
    while read -r link; do
        if [ ! -L "$link" ] || ! grep -qxF "$(basename "$(readlink "$link")")" <<<"$files"; then continue; fi
        case $link in
            /etc/systemd/*) rm "$link" ;;
            /etc/rc?.d/S*) mv "$link" "${link/.d\/S/.d/K}" ;;
        esac
    done < <(comm -13 <(echo "$links_before") <(boot_links))
}
