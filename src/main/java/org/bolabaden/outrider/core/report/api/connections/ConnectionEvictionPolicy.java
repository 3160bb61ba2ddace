package org.bolabaden.outrider.core.report.api.connections;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Limits connections, in total and per address. A new connection is admitted even at the limit, and the oldest
 * unauthenticated one is evicted. So a client cannot lock out the operator, or a peer at the same address, by holding
 * all slots.
 *
 * <p>The evicted connection is from the newcomer's address if that address is over its limit, and else from the site
 * with the most connections, so a noisy site takes nothing from the others. This class does no I/O.
 *
 * @param <C> the type of a connection
 */
final class ConnectionEvictionPolicy<C> {
    private final int max;
    private final int maxPerAddress;
    // The unauthenticated connections, in their order of arrival.
    private final Map<C, Origin> unproven = new LinkedHashMap<>();
    private final Map<C, Origin> proven = new HashMap<>();

    private record Origin(String address, String site) {}

    ConnectionEvictionPolicy(int max, int maxPerAddress) {
        this.max = max;
        this.maxPerAddress = maxPerAddress;
    }

    /**
     * Admits a new connection.
     *
     * @return the connection to evict, which is the new one if all others are authenticated
     */
    synchronized Optional<C> enter(String address, C newcomer) {
        Origin origin = new Origin(address, ClientSubnet.of(address));
        unproven.put(newcomer, origin);
        Optional<C> evicted = Optional.empty();
        if (all().filter(other -> other.address().equals(address)).count() > maxPerAddress) {
            evicted = oldest(other -> other.address().equals(address));
        } else if (all().count() > max) {
            String noisy = noisiest();
            evicted = oldest(other -> other.site().equals(noisy));
        }
        evicted.ifPresent(unproven::remove);
        return evicted;
    }

    private Stream<Origin> all() {
        return Stream.concat(unproven.values().stream(), proven.values().stream());
    }

    private Optional<C> oldest(Predicate<Origin> from) {
        return unproven.entrySet().stream()
                .filter(entry -> from.test(entry.getValue()))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** Returns the site with the most unauthenticated connections. In a tie, the one that came first is chosen. */
    private String noisiest() {
        Map<String, Integer> counts = new LinkedHashMap<>();
        unproven.values().forEach(other -> counts.merge(other.site(), 1, Integer::sum));
        String noisiest = "";
        int count = 0;
        for (Map.Entry<String, Integer> site : counts.entrySet()) {
            if (site.getValue() > count) {
                noisiest = site.getKey();
                count = site.getValue();
            }
        }
        return noisiest;
    }

    /** Marks a connection as authenticated, so that it is never evicted. */
    synchronized void prove(C connection) {
        Origin origin = unproven.remove(connection);
        if (origin != null) {
            proven.put(connection, origin);
        }
    }

    /** Forgets a connection that has closed. */
    synchronized void leave(C connection) {
        unproven.remove(connection);
        proven.remove(connection);
    }
}
