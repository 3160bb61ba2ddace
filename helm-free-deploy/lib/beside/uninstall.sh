# shellcheck shell=bash
# The part of `outrider uninstall` for the profile beside. The owner's Traefik must keep serving, and must still be able to restart. Sourced
# by beside.sh.

LEFT_BESIDE=()

uninstall_beside() {
    local home
    home=$(beside_home)
    FACTS=$(stored_facts)
    if [ -z "$FACTS" ]; then return; fi
    leave_directory "$(fact DIRECTORY)"
    # Leave an empty Compose file even if no include of it was found: the include may be in a nested file.
    if [ -n "$(traefiks_compose_files)" ]; then
        printf '%s\n' "# Outrider is uninstalled. Remove the include of this file, and then the file." "services: {}" >"$home/compose.yaml"
        LEFT_BESIDE+=("$home/compose.yaml, which is empty now: remove its include from your Compose file, and then the file")
    else
        rm -f "$home/compose.yaml"
    fi
    if [ -d "$home/routes" ]; then LEFT_BESIDE+=("$home/routes, which your Traefik may have mounted"); fi
    LEFT_BESIDE+=("the nodes' addresses in proxyProtocol.trustedIPs of your Traefik: remove them")
    rm -f "$home/traefik.env" "$(former_mode_file)"
    rmdir "$home" 2>/dev/null || true
}
