package org.bolabaden.outrider.core.health.sentinel.sessions;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelId;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.redis.AccessDenial;

/**
 * The state of the connection to one Sentinel or Redis server.
 *
 * @param services the services whose primary it is asked about
 * @param up whether it answers
 * @param since when {@code up} last changed
 * @param id the Sentinel's id; empty if it is unknown, and for a Redis server
 * @param reason why it does not answer, or knows nothing of a service; empty if all is well
 * @param denied why it denies Outrider something that a failover needs, although it answers
 */
public record RedisConnectionStatus(
        Endpoint address,
        Set<ServiceName> services,
        boolean up,
        Instant since,
        Optional<SentinelId> id,
        Optional<String> reason,
        Optional<String> denied) {
    public RedisConnectionStatus {
        services = Set.copyOf(services);
    }

    /** Returns the server's words for the {@link #denial}. */
    public Optional<String> refusal() {
        return (up ? denied : reason).filter(why -> AccessDenial.of(why).isPresent());
    }

    /** Returns the password or right that Outrider lacks there. */
    public Optional<AccessDenial> denial() {
        return refusal().flatMap(AccessDenial::of);
    }

    public boolean isDenied(AccessDenial how) {
        return denial().equals(Optional.of(how));
    }
}
