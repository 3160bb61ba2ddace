package org.bolabaden.outrider.support.names;

import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * What the lookups of a host name have brought. A failed lookup keeps the last addresses, so that a name server that is
 * down changes nothing, and is followed by a pause. Times are those of {@link System#nanoTime}.
 *
 * @param addresses those of the last lookup that found any, at {@code foundAt}
 * @param failure why the latest lookup has failed, at {@code failedAt}
 */
public record CachedName<F>(List<InetAddress> addresses, long foundAt, Optional<F> failure, long failedAt) {
    // The pause is short, since a container may be starting or a name server coming back.
    private static final long PAUSE = TimeUnit.SECONDS.toNanos(1);

    public static <F> CachedName<F> unknown() {
        return found(List.of(), 0);
    }

    public static <F> CachedName<F> found(List<InetAddress> addresses, long now) {
        return new CachedName<>(addresses, now, Optional.empty(), 0);
    }

    public CachedName<F> failed(F why, long now) {
        return new CachedName<>(addresses, foundAt, Optional.of(why), now);
    }

    public CachedName<F> withoutAddresses() {
        return new CachedName<>(List.of(), foundAt, failure, failedAt);
    }

    /** Returns true if there are addresses, and they were found less than so many nanoseconds ago. */
    public boolean isYoungerThan(long nanos, long now) {
        return !addresses.isEmpty() && now - foundAt < nanos;
    }

    /** Returns the failure during the pause after it, in which no lookup is due. */
    public Optional<F> recentFailure(long now) {
        return now - failedAt < PAUSE ? failure : Optional.empty();
    }

    /** Returns true if a lookup is due, given how many nanoseconds addresses stay fresh. */
    public boolean isDue(long fresh, long now) {
        return !isYoungerThan(fresh, now) && recentFailure(now).isEmpty();
    }
}
