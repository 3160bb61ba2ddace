package org.bolabaden.outrider.core.config.values;

import org.bolabaden.outrider.support.names.Endpoint;
import org.jspecify.annotations.Nullable;

/**
 * Names one backend of one service for as long as the registry lists it: {@code redis-main/node1.bolabaden.org:6379}.
 *
 * @param service the service it belongs to
 * @param endpoint the host and port that the registry gives, unique in the service
 */
public record BackendId(ServiceName service, Endpoint endpoint) implements Comparable<BackendId> {

    // The 64-bit golden ratio, a multiplier that spreads hash codes.
    private static final long SPREAD = 0x9E3779B97F4A7C15L;

    @Override
    public int compareTo(BackendId other) {
        int byService = service.compareTo(other.service);
        return byService != 0 ? byService : endpoint.compareTo(other.endpoint);
    }

    /**
     * The backend's stable server name in HAProxy: the endpoint without brackets. HAProxy allows letters, digits and
     * {@code -_.:} in it.
     */
    public String serverName() {
        return endpoint.host() + ":" + endpoint.port();
    }

    @Override
    public String toString() {
        return service + "/" + endpoint;
    }

    /**
     * Spreads the hash codes. A record's default codes are consecutive for numbered services on numbered hosts, which
     * makes the maps of {@code Map.copyOf} search linearly.
     */
    @Override
    public int hashCode() {
        return Long.hashCode((service.hashCode() * SPREAD + endpoint.hashCode()) * SPREAD);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof BackendId id && service.equals(id.service) && endpoint.equals(id.endpoint);
    }
}
