package org.bolabaden.outrider.cli.change;

import java.util.Collection;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.bolabaden.outrider.features.fleet.LocalCopies.Tally;
import org.bolabaden.outrider.support.observe.Traffic;

/**
 * Tells from Traefik's own counters which clients a redeployment has failed, for the sites with labels whose requests it has
 * held or drained. Outrider's probes fail while the container is away, and no client reaches it then. So the container's
 * errors count only from the moment at which it answers. Pure.
 *
 * @param start the tallies once the sites were drained or held
 * @param ready those from just before the clients came back
 * @param end those after the first clients
 */
record FailedClients(Map<String, Tally> start, Map<String, Tally> ready, Map<String, Tally> end) {

    /** Returns true if the service was counted throughout. */
    boolean covers(String service) {
        return ready.containsKey(service) && end.containsKey(service);
    }

    private static long growth(
            String service, Map<String, Tally> from, Map<String, Tally> to, ToLongFunction<Tally> count) {
        return from.containsKey(service) && to.containsKey(service)
                ? Math.max(0, count.applyAsLong(to.get(service)) - count.applyAsLong(from.get(service)))
                : 0;
    }

    /**
     * Returns the service's requests, and those that failed.
     *
     * @param drained whether its clients went to another node meanwhile
     */
    Traffic of(String service, boolean drained) {
        ToLongFunction<ToLongFunction<Tally.Responses>> total =
                count -> (drained ? growth(service, start, ready, tally -> count.applyAsLong(tally.forwarded())) : 0)
                        + growth(service, ready, end, tally -> count.applyAsLong(tally.forwarded()))
                        + growth(service, ready, end, tally -> count.applyAsLong(tally.own()));
        // A site that has refused clients before may go on doing so.
        boolean everLimited = start.containsKey(service) && start.get(service).limited() > 0;
        long limited = drained || everLimited ? 0 : growth(service, ready, end, Tally::limited);
        return new Traffic(
                total.applyAsLong(Tally.Responses::requests), total.applyAsLong(Tally.Responses::errors) + limited, 0);
    }

    /**
     * Returns how many requests the end of one container has cut. A WebSocket or an event stream that was busy looks like a
     * running request, and its client reconnects.
     *
     * @param unfinished how many were running for each service
     */
    long cut(Collection<String> services, Map<String, Long> unfinished) {
        long running = services.stream()
                .mapToLong(service -> unfinished.getOrDefault(service, 0L))
                .max()
                .orElse(0);
        return Math.max(
                0,
                running
                        - services.stream()
                                .mapToLong(service -> growth(service, start, end, Tally::streams))
                                .sum());
    }
}
