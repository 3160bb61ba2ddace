package org.bolabaden.outrider.fleet.peers.auth;

import java.net.InetAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Records the addresses from which sidecars of earlier releases send the plain token. Such a sidecar also expects the
 * plain token, and has shown that it knows it. So the token may be sent to its address while it goes on asking: for
 * three of its intervals, measured between its last two requests.
 *
 * <p>All loopback addresses count as one, because a program that can listen at one of them can listen at each.
 */
public final class LegacyTokenPeers {
    private static final int MAX = 1_024;
    private static final int MISSED = 3;
    // The longest gap between a peer's requests that is taken for its polling interval: the maximum of peers.interval,
    // plus a margin.
    private static final Duration MAX_INTERVAL = Duration.ofSeconds(70);

    private final LongSupplier nanos;
    private final Map<InetAddress, Call> calls = new LinkedHashMap<>(16, 0.75f, true);

    /** The last request from an address: its token's key, its time, and the time since the request before. */
    private record Call(PeerHmacKey key, long at, long interval) {}

    /**
     * Creates an empty record of callers.
     *
     * @param nanos a monotonic clock, in nanoseconds
     */
    public LegacyTokenPeers(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /**
     * Records that a sidecar sent the right plain token from that address.
     *
     * @param key the key of that token
     * @param interval this node's polling interval, which is assumed for the peer until its next request shows a longer
     *     one
     */
    public synchronized void called(InetAddress from, PeerHmacKey key, Duration interval) {
        long now = nanos.getAsLong();
        long since = Optional.ofNullable(calls.get(machine(from)))
                .map(last -> now - last.at())
                .filter(between -> between <= MAX_INTERVAL.toNanos())
                .orElse(0L);
        calls.put(machine(from), new Call(key, now, Math.max(since, interval.toNanos())));
        if (calls.size() > MAX) {
            calls.remove(calls.keySet().iterator().next());
        }
    }

    /**
     * Returns true if the plain token may be sent to a peer.
     *
     * @param addresses the addresses of the peer's host
     * @param key the key of the token that would be sent; a caller that knew the previous token need not know this one
     * @param since only calls after this time count, by {@link #now}: when the last connection to the peer ended, or it
     *     last answered without the plain token. If empty, all calls count
     */
    public synchronized boolean know(Collection<InetAddress> addresses, PeerHmacKey key, Optional<Long> since) {
        long now = nanos.getAsLong();
        return addresses.stream()
                .map(address -> Optional.ofNullable(calls.get(machine(address))))
                .flatMap(Optional::stream)
                .anyMatch(call -> now - call.at() <= MISSED * call.interval()
                        && call.key().isSame(key)
                        && since.map(at -> call.at() - at > 0).orElse(true));
    }

    /** Returns the present time of the clock by which calls are recorded. */
    public long now() {
        return nanos.getAsLong();
    }

    private static InetAddress machine(InetAddress address) {
        return address.isLoopbackAddress() ? InetAddress.getLoopbackAddress() : address;
    }
}
