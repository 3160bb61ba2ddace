# shellcheck shell=bash
# Finds the owner's programs that use a port without the token or password that the new version asks for. Sourced by defaults.sh.

# Runs on any node. Prints two lines for each such port, as affected_services does. It goes by the connections that are open or were
# closed within the last minute. Connections from the nodes' addresses are the fleet's, but for those of another program on this host.
clients_without_login() { # NODE, ITS ADDRESS, ALL NODES AS NAME=ADDRESS
    local etc port ports=() bundled pid mounts clients name
    etc=$(installed_etc)
    if ! grep -qs read_token_file "$etc/watcher.yaml"; then ports+=(9180); fi
    if grep -qsF "http_listen_address: \"$2\"" "$etc/loki/loki.yaml"; then ports+=(3100); fi
    # shellcheck disable=SC2016 # for the inner shell
    if [[ $(timeout 5 bash -c 'exec 3<>"/dev/tcp/$0/26379" && echo PING >&3 && head -n 1 <&3' "$2" 2>/dev/null) == +PONG* ]]; then ports+=(26379); fi
    if [ ${#ports[@]} -eq 0 ] || ! command -v ss >/dev/null; then return; fi
    bundled=$(for name in outrider prometheus loki alloy grafana sentinel; do
        readlink "/proc/$(docker inspect -f '{{.State.Pid}}' "bolabaden-$name-1")/ns/mnt" || true
    done 2>/dev/null)
    for port in "${ports[@]}"; do
        clients=$({
            ss -Htn state connected src "[$2]:$port" | awk -v nodes="$3 " '
                { sub(/:[0-9]+$/, "", $5); gsub(/[][]|::ffff:/, "", $5) } !index(tolower(nodes), "=" $5 " ") { print $5 }'
            ss -Htnp state established dst "[$2]:$port" | sed -En 's/.*users:\(\("([^"]*)",pid=([0-9]+).*/\2 \1/p' | while read -r pid name; do
                mounts=$(readlink "/proc/$pid/ns/mnt") || continue
                if [[ $name != sshd* ]] && ! grep -qxF "$mounts" <<<"$bundled"; then echo "the program $name"; fi
            done
        } | sort -u | paste -sd , | sed 's/,/, /g')
        case ${clients:+$port} in
            9180)
                echo "The page, API and metrics of $1 would need a token, and these clients read them: $clients."
                echo "Give them the token in $etc/secrets/status_token. A Prometheus job needs a copy of it, and 'authorization: {credentials_file: status_token}'."
                ;;
            3100)
                echo "Loki on $1 would answer queries only on that host, and take lines only with a token. These clients use it: $clients."
                echo "Have a shipper send the bearer token in $etc/alloy/logs_token, and forward 127.0.0.1:3100 by ssh for a reader."
                ;;
            26379)
                echo "The Sentinel of $1 would ask for Redis' password, and these clients use it: $clients."
                echo "Connect them to port 6379, which leads to the primary, or give them that password for the Sentinels too."
                ;;
        esac
    done
}

# The owner's word that these clients are taken care of. A connection does not show whether it has a token.
CLIENTS_READY=no
CLIENTS=''

note_clients() { # COMMAND THAT RUNS clients_without_login...
    if [ $CLIENTS_READY = no ]; then CLIENTS+=$("$@" </dev/null | paste - -)$'\n'; fi
}

# The owner needs the tokens before the upgrade. No running program reads these files.
show_tokens() {
    if [ "$DRY" = yes ]; then return; fi
    WRITE=yes make_status_token
    WRITE=yes make_logs_token
}
