package org.bolabaden.outrider.features.fleet.traefik;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.bolabaden.outrider.core.health.drain.DrainId;
import org.bolabaden.outrider.features.fleet.traefik.model.ApiConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.NestedServiceServerFinder;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikService;
import org.bolabaden.outrider.support.time.Deadline;
import org.jspecify.annotations.Nullable;

/**
 * Lets other threads see the HTTP services that Traefik has loaded during a drain. {@link TraefikPoller} owns the
 * connection to the API, so its thread reads them at the end of a poll. Its usual reading will not do, because that may
 * have Outrider's own services as they were two minutes ago.
 */
public final class LiveServiceQuery {
    private static final Duration MIN_PAUSE = Duration.ofSeconds(1);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(5);
    // A long list is read more rarely, so that reading takes a twentieth of the time.
    private static final int SHARE = 20;

    private final AtomicReference<@Nullable Set<DrainId>> asked = new AtomicReference<>();
    private final Runnable wakePoller;
    private volatile @Nullable Reading last;

    /**
     * The services that Traefik had after these drains had begun.
     *
     * @param services none if the API did not answer
     */
    private record Reading(Set<DrainId> drains, NestedServiceServerFinder services, Deadline stale) {}

    LiveServiceQuery(Runnable wakePoller) {
        this.wakePoller = wakePoller;
    }

    /**
     * Returns the last reading, and has it renewed if it is stale. Never blocks.
     *
     * @return empty until Traefik has been asked during exactly these drains
     */
    public Optional<NestedServiceServerFinder> during(Set<DrainId> drains) {
        Optional<Reading> known =
                Optional.ofNullable(last).filter(reading -> reading.drains().equals(drains));
        if ((known.isEmpty() || known.get().stale().hasPassed()) && asked.getAndSet(drains) == null) {
            wakePoller.run();
        }
        return known.map(Reading::services);
    }

    /** Reads the services if a thread has asked for them. */
    void answer(Optional<TraefikApi> api) {
        Set<DrainId> drains = asked.getAndSet(null);
        if (drains != null) {
            long began = System.nanoTime();
            NestedServiceServerFinder services = new NestedServiceServerFinder(
                    api.map(LiveServiceQuery::list).orElse(Map.of()));
            Duration pause = Duration.ofNanos(
                    Math.clamp(SHARE * (System.nanoTime() - began), MIN_PAUSE.toNanos(), MAX_PAUSE.toNanos()));
            last = new Reading(drains, services, Deadline.after(pause));
        }
    }

    private static Map<String, TraefikService> list(TraefikApi api) {
        try {
            ApiConfigParser.Lists http = new ApiConfigParser.Lists(List.of(), api.list("http/services"), List.of());
            return ApiConfigParser.read(List.of(), http, ApiConfigParser.Lists.EMPTY, Optional.empty())
                    .http()
                    .services();
        } catch (IOException silent) {
            // Not reported here: TraefikPoller reports a failing API at its next poll.
            return Map.of();
        }
    }
}
