package org.bolabaden.outrider.features.frontdoor.checks;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.features.frontdoor.checks.TraefikRouterMatcher.Outcome;

/**
 * Says when a name that Traefik does not route becomes a fault. Until then it is pending. Time is an argument. Not
 * thread-safe.
 *
 * <p>The router of a new name has yet to be rendered and loaded, and both take longer in a large fleet. So a new name
 * waits from the latest rewrite of Traefik's file. A name that has lost its router waits only for Traefik's usual
 * delay.
 */
final class RoutingFaultDelay {
    // Traefik loads a changed file after up to 2 s (providersThrottleDuration).
    static final Duration LOADING = Duration.ofSeconds(3);
    private static final Duration FOR_EACH_NAME = Duration.ofMillis(25);
    // A file that is rewritten all the time must not hide a router that never comes.
    private static final Duration MAX_DELAY = Duration.ofMinutes(1);

    private final Set<ServedHostName> everRouted = new HashSet<>();
    private Map<ServedHostName, Instant> unroutedSince = Map.of();
    private Set<ServedHostName> faulty = Set.of();

    /**
     * Takes a reading of Traefik, and returns the names that are faults.
     *
     * @param rewritten when Traefik's file was last seen to change
     */
    Set<ServedHostName> faulty(Map<ServedHostName, Outcome> outcomes, Instant rewritten, Instant now) {
        Map<ServedHostName, Instant> unrouted = new HashMap<>();
        Set<ServedHostName> due = new HashSet<>();
        Duration forNewName = LOADING.plus(FOR_EACH_NAME.multipliedBy(outcomes.size()));
        everRouted.retainAll(outcomes.keySet());
        outcomes.forEach((name, outcome) -> {
            if (outcome instanceof Outcome.Routed) {
                everRouted.add(name);
                return;
            }
            Instant since = unroutedSince.getOrDefault(name, now);
            Instant end = outcome instanceof Outcome.Unknown && !everRouted.contains(name)
                    ? Collections.min(
                            List.of(Collections.max(List.of(since, rewritten)).plus(forNewName), since.plus(MAX_DELAY)))
                    : since.plus(LOADING);
            unrouted.put(name, since);
            if (faulty.contains(name) || !now.isBefore(end)) {
                due.add(name);
            }
        });
        unroutedSince = unrouted;
        faulty = due;
        return due;
    }

    /** Returns true if a name of the last reading is neither routed nor a fault yet. */
    boolean isAnyPending() {
        return unroutedSince.size() > faulty.size();
    }

    boolean areAllRouted() {
        return unroutedSince.isEmpty();
    }
}
