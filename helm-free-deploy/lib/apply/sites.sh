# shellcheck shell=bash
# Requests to this node's Traefik and to the other nodes. They need no Outrider, which a trial may be restarting. Sourced by apply.sh.

MAX_SITES=3

# Prints the response's status. Without one it prints mtls, alert (another TLS error), refused or silent.
request() { # HOST ADDRESS
    local response
    response=$(printf 'GET / HTTP/1.1\r\nHost: %s\r\nUser-Agent: outrider\r\nConnection: close\r\n\r\n' "$1" |
        timeout 2 openssl s_client -quiet -no-CAfile -no-CApath -servername "$1" -connect "$(before_port "$2"):443" 2>&1 |
        head -c 2000 | tr -d '\0') || true
    if [[ $response =~ HTTP/1\.[01]\ ([0-9]{3}) ]]; then echo "${BASH_REMATCH[1]}" && return; fi
    case $response in
        *'alert certificate required'* | *'alert bad certificate'*) echo mtls ;;
        *alert*) echo alert ;;
        *'Connection refused'*) echo refused ;;
        *) echo silent ;;
    esac
}

# Requests the sites on standard input side by side. Each line has own or other, and a host. Prints each line after its status.
request_sites() (
    while read -r whose host; do echo "$(request "$host" "${SETTINGS[NODE_ADDRESS]}") $whose $host" & done
    wait
)

FAILED_REQUEST='^(404|418|5..|alert|refused|silent) '

# Prints a few sites that this node serves now. Its own come first, and then alone: the others may work while all of them are down.
served_sites() {
    local all whose
    all=$(outrider node sites 2>/dev/null) || return 0
    for whose in own other; do
        if awk -v whose=$whose -v max=$((3 * MAX_SITES)) '$1 == whose && ++count <= max' <<<"$all" | request_sites |
            grep -vE "$FAILED_REQUEST" | cut -d ' ' -f 2- | sort | sed -n "1,${MAX_SITES}p" | grep .; then
            return
        fi
    done
}

# Succeeds if none of the trial's sites is served. Leaves the statuses in $WORK/statuses.
all_sites_fail() {
    request_sites <"$(trial_home)/sites" >"$WORK/statuses"
    [ -s "$WORK/statuses" ] && ! grep -qvE "$FAILED_REQUEST" "$WORK/statuses"
}

# Prints the other nodes whose Traefik does not answer. No edit of this node's files has a part in that.
lost_nodes() (
    for node in ${SETTINGS[NODES],,}; do
        if [ "${node%%=*}" = "${SETTINGS[NODE],,}" ]; then continue; fi
        if [[ $(request "${node%%=*}" "${node#*=}") == @(refused|silent) ]]; then echo "${node%%=*}"; fi &
    done
    wait
)
