package org.bolabaden.outrider.health.sentinel.sessions;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.config.registry.values.ServiceName;
import org.bolabaden.outrider.health.sentinel.replies.SentinelId;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * The state of the connection to one Sentinel or Redis server.
 *
 * @param services the services whose primary it is asked about
 * @param up whether it answers
 * @param since when {@code up} last changed
 * @param id the Sentinel's id; empty if it is unknown, and for a Redis server
 * @param reason why it does not answer, or knows nothing of a service; empty if all is well
 */
public record RedisConnectionStatus(
        Endpoint address,
        Set<ServiceName> services,
        boolean up,
        Instant since,
        Optional<SentinelId> id,
        Optional<String> reason) {
    public RedisConnectionStatus {
        services = Set.copyOf(services);
    }
}
