package org.bolabaden.outrider.core.report.api.access;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import org.bolabaden.outrider.core.report.api.connections.ClientSubnet;

/**
 * Limits wrong tokens per address: sixty at once, and one more every second. A client beyond that gets a delayed
 * refusal that says so. A sidecar with the wrong peer token polls every two seconds, and never reaches the limit.
 *
 * <p>Only the last {@value #MAX_ADDRESSES} addresses are remembered. IPv6 addresses are grouped by their first 64 bits,
 * which identify a site. The caller supplies the time.
 */
final class WrongTokenRateLimit {
    static final int AT_ONCE = 60;
    static final int MAX_ADDRESSES = 1_024;
    private static final Duration REFILL = Duration.ofSeconds(1);
    private static final Duration WHOLE = REFILL.multipliedBy(AT_ONCE);

    // Maps each address to the time at which its bucket is full again. The least recently used address is forgotten
    // first.
    private final Map<String, Instant> fullAt = new LinkedHashMap<>(16, 0.75f, true);

    /** Returns whether the address has exceeded its limit of wrong tokens. */
    synchronized boolean isExhausted(String address, Instant now) {
        Instant full = fullAt.get(ClientSubnet.of(address));
        return full != null && full.isAfter(now.plus(WHOLE).minus(REFILL));
    }

    /**
     * Counts a wrong token from an address.
     *
     * @return whether this token made the address reach the limit
     */
    synchronized boolean failed(String address, Instant now) {
        boolean before = isExhausted(address, now);
        String site = ClientSubnet.of(address);
        Instant full = fullAt.getOrDefault(site, now);
        Instant latest = now.plus(WHOLE);
        Instant from = full.isBefore(now) ? now : full;
        Instant next = from.plus(REFILL);
        fullAt.put(site, next.isAfter(latest) ? latest : next);
        if (fullAt.size() > MAX_ADDRESSES) {
            fullAt.remove(fullAt.keySet().iterator().next());
        }
        return !before && isExhausted(address, now);
    }

    /** How many addresses are remembered. */
    synchronized int remembered() {
        return fullAt.size();
    }
}
