# shellcheck shell=bash
# Who orders the certificates: Outrider for the whole fleet, or each node's Traefik for itself. Sourced by settings.sh.

etc_so_far() { echo "${ROOT:-}${SETTINGS[BOLABADEN_ETC]:-/etc/bolabaden}"; }

has_resolver() { yaml_has "$(etc_so_far)/traefik/traefik.yml" '^certificatesResolvers:'; }

watcher_orders() { watcher_has '^certificates:'; }

# Prints the default of CERTIFICATES. An existing node keeps the program that orders its certificates now.
default_orderer() {
    if is_beside || has_resolver || { ! is_new_node && ! watcher_orders; }; then echo traefik; else echo outrider; fi
}

outrider_orders() { [ "${SETTINGS[CERTIFICATES]}" = outrider ] && ! is_beside; }

# Prints the `certificates:` line for watcher.yaml.
certificates_line() { echo "certificates: {email: \"${SETTINGS[ACME_EMAIL]}\", directory: \"${SETTINGS[ACME_CA]}\"$(with_ca_file)}"; }

# If Outrider orders the certificates, this filter removes the ACME resolver from Traefik's static configuration, and the router that uses
# it from the dynamic one.
for_orderer() {
    if outrider_orders; then
        sed -e '/^# Certificates by DNS-01/,/^$/d' -e '/^    # Takes no visitors/,/^            sans:/d'
    else
        cat
    fi
}

# Traefik stops serving its own certificates when its resolver is removed, so Outrider's certificates have to exist first.
check_orderer() {
    local etc
    etc=$(etc_so_far)
    if ! outrider_orders || ! has_profile edge; then return; fi
    if [[ ${SETTINGS[ACME_CA]} != https://* ]]; then die "ACME_CA is '${SETTINGS[ACME_CA]}', and Outrider needs an https:// URL"; fi
    if [ -e "$etc/watcher.yaml" ] && ! watcher_orders; then
        die "CERTIFICATES is outrider, but Outrider orders nothing yet. First add this to $etc/watcher.yaml on every node: $(certificates_line)"
    fi
    if has_resolver && grep -qs '"certificate"' "${ROOT:-}${SETTINGS[BOLABADEN_STATE]}/traefik/acme.json" &&
        ! grep -qs 'BEGIN CERTIFICATE' "$etc/traefik/dynamic/outrider-certificates.yaml"; then
        die "CERTIFICATES is outrider, but Outrider has given Traefik no certificate yet. sudo outrider certificates says why"
    fi
}
