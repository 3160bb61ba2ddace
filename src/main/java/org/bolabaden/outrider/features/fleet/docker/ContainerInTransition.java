package org.bolabaden.outrider.features.fleet.docker;

import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Set;

/**
 * A container that Traefik may use although it cannot be relied on, since it is coming or going.
 *
 * @param requests what its labels ask for, in the texts of {@link OutriderLabels#requests}
 * @param services the full names of the Traefik services that its labels name, in lower case
 * @param addresses its addresses in Docker's networks
 */
public record ContainerInTransition(
        Kind kind, Instant since, Set<String> requests, Set<String> services, Set<String> addresses) {

    /** A container that needs longer to start or to stop is judged by its checks alone. */
    private static final Duration MAX = Duration.ofSeconds(60);

    /** What Docker has said last. */
    public enum Kind {
        /** The container has started, and passes its own health check if it has one. */
        STARTED,
        /** The container has got its signal to stop, and still runs. */
        STOPPING,
        /** The container has ended as it was meant to. */
        ENDED,
        /** The container runs for {@code docker compose run}. */
        ONE_OFF
    }

    public boolean isOver(Instant now) {
        return kind != Kind.ONE_OFF && isOlderThan(MAX, now);
    }

    /** A clock that is set back does not keep a change young. */
    public boolean isOlderThan(Duration age, Instant now) {
        return Duration.between(since, now).abs().compareTo(age) > 0;
    }

    /**
     * Returns true if the container's labels make that router for the host, or add a server to the router's service.
     */
    public boolean concerns(String router, String host, String service) {
        return requests.contains(OutriderLabels.request(router, host))
                || requests.contains(OutriderLabels.request(router, ""))
                || services.contains(service.toLowerCase(Locale.ROOT));
    }

    ContainerInTransition then(Kind next, Instant now) {
        return new ContainerInTransition(next, now, requests, services, addresses);
    }
}
