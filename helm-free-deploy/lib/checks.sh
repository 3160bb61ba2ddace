# shellcheck shell=bash
# Checks whether this host can be a node. Each check prints its finding, and a remedy if it fails. Sourced by bootstrap.sh.
# Never pipe into grep -q: it exits at the first match, the writer dies of SIGPIPE, and pipefail turns the match into a failure.

# The first version of Compose whose `pull` can skip the images that the host already has.
OLDEST_COMPOSE=2.22

# shellcheck source=/dev/null
. "${BASH_SOURCE[0]%/*}/firewall.sh"

check_host() {
    check_docker
    check_capacity
    check_project_name
    check_address
    check_ports
    check_clock
    check_dns
    check_firewall
}

# Prints the command that installs the first of these packages that apt knows. If apt knows none, prints the URL.
packages_or() { # URL PACKAGE...
    local url=$1 package
    shift
    for package in "$@"; do
        if apt-cache show "$package" >/dev/null 2>&1; then
            echo "sudo apt install $package"
            return
        fi
    done
    echo "Docker's own packages have it: $url"
}

# Succeeds if this run has to build Outrider's image. A host that `outrider node add` checks has no sources: its image will come along.
builds_here() { has_sources && runs_outrider && ! is_published && ! is_built; }

check_docker() {
    local url=https://docs.docker.com/engine/install/ engine compose traits
    traits=$(docker info -f '{{.DockerRootDir}} {{.SecurityOptions}}' 2>/dev/null) || true
    if ! command -v docker >/dev/null; then
        fail "Docker is not installed" "$url, or do without: docs/own-proxies.md#without-docker"
    elif ! engine=$(docker version -f '{{.Server.Version}}' 2>/dev/null); then
        fail "Docker's daemon does not answer" "sudo systemctl enable --now docker, and run this as root; a rootless Docker cannot run a node"
    elif [[ $traits == /var/snap/* || $(command -v docker) == */snap/bin/docker ]]; then
        fail "Docker is the snap, which may not read ${SETTINGS[BOLABADEN_ETC]}" \
            "save its volumes, which 'sudo snap remove docker' deletes, and take Docker's own packages: $url"
    elif [[ $traits == *rootless* ]]; then
        fail "Docker is rootless, so its containers get neither the host's network nor its users" \
            "sudo systemctl enable --now docker, and run this without DOCKER_HOST and in Docker's default context"
    elif [[ $traits == *name=userns* && ! -e $(own_override) ]]; then
        fail "Docker has userns-remap, so its containers do not get the host's network" "take that key out of /etc/docker/daemon.json"
    elif ! compose=$(docker compose version --short 2>/dev/null); then
        fail "Docker has no compose plugin" "$(packages_or "$url" docker-compose-plugin docker-compose-v2)"
    elif ! is_at_least $OLDEST_COMPOSE "$compose"; then
        fail "compose is $compose, and has to be $OLDEST_COMPOSE or newer" "$(packages_or "$url" docker-compose-plugin)"
    elif builds_here && ! docker buildx version >/dev/null 2>&1; then
        fail "Docker has no buildx plugin, which builds the image" "$(packages_or "$url" docker-buildx-plugin docker-buildx)"
    else
        ok "docker $engine and compose $compose answer"
    fi
}

check_address() {
    local address=${SETTINGS[NODE_ADDRESS]}
    if is_floating "$address" && is_new_node; then
        fail "NODE_ADDRESS $address is an address that keepalived moves between hosts" "give --address one that stays on this host"
    elif is_floating "$address"; then
        warn "NODE_ADDRESS $address is an address that keepalived moves between hosts: give keepalived another one"
    elif ! command -v ip >/dev/null; then
        warn "no program ip (sudo apt install iproute2): whether $address is an address of this host is not known"
    elif ip -o addr show | awk '{print $4}' | cut -d/ -f1 | grep -xF -- "$address" >/dev/null; then
        ok "$address is an address of this host"
    else
        fail "NODE_ADDRESS $address is no address of this host, which has: $(ip -o addr show scope global | awk '{sub("/.*", "", $4); printf "%s ", $4}')" \
            "bring the private network up (sudo wg-quick up wg0), or give the right one: $(if is_new_node; then echo --address; else echo sudo outrider node address; fi) ADDRESS"
    fi
}

# ADDRESS:PORT of each listener, by service. * is every address.
wanted_ports() {
    local address=${SETTINGS[NODE_ADDRESS]}
    if has_profile edge; then echo "traefik *:80 *:443 127.0.0.1:8082 haproxy 127.0.0.1:8404 outrider $address:9180"; fi
    if has_profile edge && discovers; then echo "haproxy 127.0.0.1:9444"; fi
    if has_profile edge && outrider_orders; then echo "outrider $address:9191"; fi
    if is_beside; then echo "outrider-haproxy 127.0.0.1:8404 *:9444 outrider $address:9180"; fi
    if has_profile redis; then echo "redis $address:6380 sentinel $address:26379"; fi
    if has_profile observability; then echo "prometheus 127.0.0.1:9090 loki 127.0.0.1:3100 grafana 127.0.0.1:3000"; fi
    if shares_loki; then echo "loki-gate $address:3100"; fi
    if ships_logs; then echo "alloy 127.0.0.1:12345"; fi
}

check_ports() {
    local word service='' free='' before=$FAILED
    if ! command -v ss >/dev/null; then
        warn "no program ss (sudo apt install iproute2): whether the ports are free is not known"
        return
    fi
    for word in $(set -f && wanted_ports); do
        if [[ $word != *:* ]]; then
            service=$word
        else
            check_port "${word%:*}" "${word##*:}" "$service"
            if ! running_here "$service"; then free+=" ${word##*:}"; fi
        fi
    done
    if [ "$FAILED" -eq "$before" ] && [ -n "$free" ]; then ok "free ports:$free"; fi
}

check_port() { # ADDRESS PORT SERVICE [REMEDY]
    local holder
    # A listener on the same port conflicts only if it has the same address, or if either address is the wildcard.
    holder=$(ss -Hltnp "sport = :$2" | awk -v wanted="$1" '
        { address = $4; sub(/:[0-9]+$/, "", address); gsub(/[][]/, "", address); sub(/%.*/, "", address) }
        !found && (wanted == "*" || address == wanted || address == "*" || address == "0.0.0.0" || address == "::") { print $4, $6; found = 1 }')
    if [ -n "$holder" ] && ! is_own "$holder" "$3"; then
        fail "port $2, which $3 wants, is held by $(sed -E 's/.*\(\("([^"]*)".*/\1/' <<<"$holder") at ${holder%% *}" "${4:-$(stop_command "$2" "$holder")}"
    fi
}

# Succeeds if the service itself holds the port. Only root can see the holder; for other users, a running service counts as the holder.
is_own() { # HOLDER SERVICE
    local pid container
    pid=$(pid_of "$1")
    if [ ! -r "/proc/${pid:-none}/cgroup" ]; then
        running_here "$2"
        return
    fi
    container=$(grep -oE '[0-9a-f]{64}' "/proc/$pid/cgroup" | tail -n 1)
    [ "$(seen "${container:0:12}" 2)" = "$2" ]
}

pid_of() { sed -n 's/.*pid=\([0-9]*\).*/\1/p' <<<"$1"; } # HOLDER

# Prints the command that stops the port's holder: a container, a systemd service or a process.
stop_command() { # PORT HOLDER
    local pid container unit
    pid=$(pid_of "$2")
    container=$(docker ps --filter "publish=$1" --format '{{.Names}}' 2>/dev/null | head -n 1)
    unit=$(ps -o unit= -p "${pid:-0}" 2>/dev/null || true)
    if [ -n "$container" ]; then
        echo "docker stop $container, or publish it at another port"
    elif [[ $unit == *.service ]]; then
        echo "sudo systemctl disable --now $unit"
    else
        echo "sudo kill ${pid:-PID}, and see that it does not start again"
    fi
}

check_clock() {
    local state
    if state=$(timedatectl show -p NTPSynchronized --value 2>/dev/null) && [ "$state" = yes ]; then
        ok "the clock is synchronised"
    elif command -v chronyc >/dev/null && chronyc -n tracking 2>/dev/null | grep '^Leap status *: Normal' >/dev/null; then
        ok "the clock is synchronised by chrony"
    else
        warn "the clock is not known to be synchronised, which certificates and drains rely on: sudo apt install chrony"
    fi
}

check_dns() {
    local authority
    if ! has_profile edge; then return; fi
    if ! getent ahosts "${SETTINGS[NODE]}" >/dev/null; then warn "${SETTINGS[NODE]} does not resolve: give it an A record in the public DNS, see docs/certificates.md"; fi
    authority=$(sed -E 's|^https?://([^/:]+).*|\1|' <<<"${SETTINGS[ACME_CA]}")
    if getent ahosts "$authority" >/dev/null; then
        ok "the certificate authority resolves"
    else
        warn "$authority, the certificate authority, does not resolve: no certificate can be issued. Look at /etc/resolv.conf"
    fi
}

# Compose would replace or remove the containers of another project that has the bundle's name.
check_project_name() {
    local names
    if ! has_bundled_containers; then return; fi
    names=$(labelled com.docker.compose.project=bolabaden | of_bundle no | awk '$2 !~ /^outrider(-haproxy|-docker-filter)?$/ { print $6 }')
    if [ -n "$names" ]; then
        fail "a Compose project of yours is called bolabaden, as the installer's is, and has $(words "$names")" "give that project another name"
    fi
}
