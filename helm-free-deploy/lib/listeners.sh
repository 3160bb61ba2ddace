# shellcheck shell=bash
# Which of two programs at one port (SO_REUSEPORT) gets the new connections. Sourced by bootstrap.sh.

# By default Linux spreads connections over both processes. The new Traefik then gets some before it has read its files, and the old one
# drops those that arrive just before it closes. This function attaches a BPF filter that picks one listener: NUMBER 0 is the oldest, 1 the
# next. PID is either of the two processes. Linux keeps its default while no listener has that number, and also without Perl or on a kernel
# before 5.6.
prefer_listener() { # NUMBER PID PORT...
    local port fd
    for port in "${@:3}"; do
        for fd in $(ss -Hltnp "sport = :$port" | sed -n "s/.*pid=$2,fd=\([0-9]*\).*/\1/p"); do
            perl -e '
                my ($number, $pid, $fd) = @ARGV;
                my $process = syscall(434, $pid + 0, 0);                         # pidfd_open
                my $copy = syscall(438, $process, $fd + 0, 0);                   # pidfd_getfd
                open(my $socket, "+<&=", $copy) or exit 1;
                my $return = pack("SCCL", 6, 0, 0, $number);                     # BPF_RET
                setsockopt($socket, 1, 51, pack("Sx!8P", 1, $return)) or exit 1; # SO_ATTACH_REUSEPORT_CBPF
            ' "$1" "$2" "$fd" 2>/dev/null || true
        done
    done
}
