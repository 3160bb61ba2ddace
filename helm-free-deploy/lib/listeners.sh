# shellcheck shell=bash
# Lets two programs listen at one port (SO_REUSEPORT), and chooses which of them gets the new connections. Without Perl, or on a kernel before
# 5.6, these functions do nothing. Sourced by bootstrap.sh.
# shellcheck disable=SC2016 # for Perl

# Runs Perl code with each listener of that process as $socket.
with_listeners() { # PID, CODE, ARGUMENT OF ss...
    local fd
    for fd in $(ss -Hlnp "${@:3}" | sed -n "s/.*pid=$1,fd=\([0-9]*\).*/\1/p"); do
        perl -e '
            my ($pid, $fd) = @ARGV;
            my $process = syscall(434, $pid + 0, 0);       # pidfd_open
            my $copy = syscall(438, $process, $fd + 0, 0); # pidfd_getfd
            open(my $socket, "+<&=", $copy) or exit 1;
        ' -e "$2" "$1" "$fd" 2>/dev/null || true
    done
}

# Sets SO_REUSEPORT afterwards, for a Traefik that has started while an entry point lacked reusePort.
share_listeners() { with_listeners "$1" 'setsockopt($socket, 1, 15, 1)' -tu; } # PID

# By default Linux spreads connections over both processes. The new Traefik then gets some before it has read its files, and the old one
# drops those that arrive just before it closes. This function attaches a BPF filter that picks one listener: NUMBER 0 is the oldest, 1 the
# next. PID is either of the two processes. Linux keeps its default while no listener has that number.
prefer_listener() { # NUMBER PID PORT...
    local port
    for port in "${@:3}"; do
        with_listeners "$2" '
            my $return = pack("SCCL", 6, 0, 0, '"$1"');            # BPF_RET
            setsockopt($socket, 1, 51, pack("Sx!8P", 1, $return)); # SO_ATTACH_REUSEPORT_CBPF
        ' -t "sport = :$port"
    done
}
