# shellcheck shell=bash
# Whether a new host and the nodes reach each other on the private network. Sourced by node.sh and restore.sh.

# Says why that port does not answer a request which fills several packets; says nothing if it does. A tunnel with a wrong MTU passes
# the small packets of a handshake and loses the large ones.
why_unreachable() { # ADDRESS PORT
    local status=0
    # shellcheck disable=SC2016 # for the inner shell
    timeout 3 bash -c 'exec 3<>"/dev/tcp/$1/$2"' - "$1" "$2" 2>/dev/null || status=$?
    case $status in
        0) ;;
        124) echo "there is no answer" && return ;;
        *) echo "the connection is refused, or there is no route" && return ;;
    esac
    # shellcheck disable=SC2016
    timeout 5 bash -c 'exec 3<>"/dev/tcp/$1/$2"
        printf "GET /health/live HTTP/1.0\r\nX-Filling: %06000d\r\n\r\n" 0 >&3; read -r -n 1 <&3; true' - "$1" "$2" 2>/dev/null ||
        echo "it connects, but large packets are lost: lower the MTU of the private network"
}

# Answers on those ports until standard input ends, in place of the programs that do not run yet. Ports already in use are skipped.
stand_in() { # ADDRESS PORT...
    # shellcheck disable=SC2016 # Perl's
    perl -MIO::Socket::IP -MIO::Select -e '
        my ($address, @ports) = @ARGV;
        my $waiting = IO::Select->new(\*STDIN, grep { $_ }
            map { IO::Socket::IP->new(LocalHost => $address, LocalPort => $_, Listen => 16, ReuseAddr => 1) } @ports);
        $SIG{PIPE} = $SIG{CHLD} = "IGNORE"; $| = 1; alarm 120; print "ready\n";
        while (my @ready = $waiting->can_read) {
            for my $socket (@ready) {
                exit if $socket == \*STDIN;
                my $client = $socket->accept or next;
                next if fork;
                close $_ for $waiting->handles; alarm 6;
                while (<$client>) { last if /^\r$/ }
                print $client "HTTP/1.0 503 Not yet\r\n\r\n";
                exit;
            }
        }' "$@"
}

# Prints "PORT WHY" for each port that the nodes need and that does not answer.
unreachable_ports() { # ADDRESS
    local port why
    for port in 9180 443; do
        why=$(why_unreachable "$1" $port)
        if [ -n "$why" ]; then echo "$port $why"; fi
    done
}

unreachable_from() { # TARGET ADDRESS
    on "$1" bash -c "$(declare -f why_unreachable unreachable_ports); unreachable_ports \"\$1\"" - "$2" </dev/null
}

# Reports unreachable ports. A missing link to a third node is only a warning, because requests can go through another node.
judge_link() { # FROM TO ADDRESS NEEDED UNREACHABLE PORTS
    local port why
    while read -r port why && [ -n "$port" ]; do
        if [ "$4" = yes ]; then
            fail "$1 does not reach $2 at $3, port $port: $why" "let the firewalls pass TCP 80, 443 and 9180 between the nodes; see docs/hosts.md#a-private-network"
        else
            warn "$1 does not reach $2 at $3, port $port: $why. Client requests will be relayed through another node"
        fi
    done <<<"$5"
}

check_network() { # TARGET NAME ADDRESS
    local member name needed before=$FAILED ready listener
    coproc LISTENER { call_on "$1" stand_in "$3" 9180 443 2>/dev/null; }
    listener=$LISTENER_PID
    if ! read -r -t 15 ready <&"${LISTENER[0]:-0}"; then
        ready=no
        warn "$2 has no Perl, so whether the nodes reach it is known only when it runs"
    fi
    for member in $(members_but "$2"); do
        name=${member%%=*} needed=no
        if [ "$name" = "${SETTINGS[NODE]}" ]; then needed=yes; fi
        judge_link "$2" "$name" "${member#*=}" $needed "$(unreachable_from "$1" "${member#*=}")"
        if [ "$ready" = ready ] && [ $needed = yes ]; then
            judge_link "$name" "$2" "$3" $needed "$(unreachable_ports "$3")"
        elif [ "$ready" = ready ] && [ -n "${REACHED[$name]:-}" ]; then
            judge_link "$name" "$2" "$3" $needed "$(unreachable_from "${REACHED[$name]}" "$3")"
        fi
    done
    if [ -n "${LISTENER[1]:-}" ]; then eval "exec ${LISTENER[1]}>&-"; fi
    wait "$listener" || true
    if [ "$FAILED" -eq "$before" ]; then ok "$2 and ${SETTINGS[NODE]} reach each other"; fi
}
