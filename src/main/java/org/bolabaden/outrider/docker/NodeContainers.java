package org.bolabaden.outrider.docker;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * What this node's containers say by labels of Outrider's own.
 *
 * @param offers what the other nodes reach at published ports
 * @param home what they could not, and why
 * @param withheld host names, and routers with their provider, that are this node's own
 */
public record NodeContainers(List<PublishedService> offers, List<NotReached> home, Set<String> withheld) {
    /** For how long a service that nobody has is known. */
    private static final Duration KEPT = Duration.ofMinutes(10);

    /** A container with a label that leads nowhere, and why. */
    public record NotReached(String container, String label, String reason) {}

    public NodeContainers {
        offers = List.copyOf(offers);
        home = List.copyOf(home);
        withheld = Set.copyOf(withheld);
    }

    /**
     * The same, with what ran before and went less than ten minutes ago: its clients are refused, and not forgotten. A service that was
     * there before keeps its age.
     */
    public NodeContainers after(List<PublishedService> before, Instant now) {
        List<PublishedService> all = new ArrayList<>();
        offers.forEach(offer -> all.add(offer.since(before.stream()
                .filter(offer::isSameAs)
                .map(PublishedService::since)
                .min(Instant::compareTo)
                .orElse(now))));
        before.stream()
                .filter(old ->
                        offers.stream().noneMatch(offer -> offer.isSameAs(old) && offer.published() == old.published()))
                .map(old -> old.gone(now))
                .filter(old ->
                        old.gone().filter(gone -> gone.plus(KEPT).isBefore(now)).isEmpty())
                .forEach(all::add);
        return new NodeContainers(all, home, withheld);
    }
}
