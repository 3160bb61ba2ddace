package org.bolabaden.outrider.features.fleet.peers.auth;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The nonces that this process hands out. All peers get the same nonce for a minute, and it stays valid for one more.
 * Each request is answered only once with it. A peer that asks seldom, or last asked an earlier process, gets a new
 * nonce and asks again.
 *
 * <p>Time is measured by the monotonic clock, so setting the system's clock changes nothing.
 */
public final class NonceIssuer {
    static final Duration ROUND = Duration.ofMinutes(1);

    private final LongSupplier nanos;
    private final Supplier<String> random;
    private Round current;
    private Round previous;

    /**
     * One minute's nonce, and the random values of the requests that were answered with it. Only proven requests are
     * recorded.
     */
    private record Round(String nonce, long since, Set<String> answered) {}

    /**
     * Creates the first nonce.
     *
     * @param nanos a monotonic clock, in nanoseconds
     * @param random supplies unguessable texts
     */
    public NonceIssuer(LongSupplier nanos, Supplier<String> random) {
        this.nanos = nanos;
        this.random = random;
        this.current = begin(nanos.getAsLong());
        this.previous = current;
    }

    private Round begin(long now) {
        return new Round(random.get(), now, new HashSet<>());
    }

    /** Returns the nonce to hand out now. */
    public synchronized String current() {
        rotate();
        return current.nonce();
    }

    /**
     * Returns true if the request has a valid nonce and was not answered before. Call this only for requests whose
     * proof is right.
     */
    public synchronized boolean take(PeerRequestNonces nonces) {
        rotate();
        Round asked = nonces.nonce().equals(previous.nonce()) ? previous : current;
        return nonces.nonce().equals(asked.nonce()) && asked.answered().add(nonces.random());
    }

    private void rotate() {
        long now = nanos.getAsLong();
        long age = now - current.since();
        if (age >= ROUND.toNanos()) {
            Round next = begin(now);
            previous = age < 2 * ROUND.toNanos() ? current : next;
            current = next;
        }
    }
}
