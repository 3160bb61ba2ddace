package org.bolabaden.outrider.endtoend.rig;

import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One fault from its beginning to its end, with clients at every node and a log of every node's overview. */
public final class FaultTrial implements AutoCloseable {
    private static final Duration AT_THE_SITE = Duration.ofMillis(200);
    private static final Duration AT_ALL_SITES = Duration.ofMillis(500);

    private final WatchedFleet watched;
    private final Map<FleetNode, List<Crowd>> crowds = new LinkedHashMap<>();
    private final Map<FleetNode, OverviewLog> overviews = new LinkedHashMap<>();
    private final Runnable end;
    private final long began;

    /** A client who was not served by a node that said "All is well". */
    public record Untruth(Duration afterTheFault, FleetNode node, ClientResponse response) {}

    public FaultTrial(WatchedFleet watched, GeneratedFault fault) {
        this.watched = watched;
        for (FleetNode node : watched.fleet().nodes()) {
            overviews.put(node, new OverviewLog(node));
            crowds.put(
                    node,
                    List.of(
                            new Crowd(
                                    watched.fleet(),
                                    node,
                                    AT_THE_SITE,
                                    fault.site().url()),
                            watched.crowdAt(node, AT_ALL_SITES, Crowd.TIMEOUT)));
        }
        end = fault.begin(watched);
        began = System.nanoTime();
    }

    public Duration age() {
        return Duration.ofNanos(System.nanoTime() - began);
    }

    /** The latest untruth so far. */
    public Optional<Untruth> lastUntruth() {
        return crowds.keySet().stream()
                .flatMap(node -> failures(node)
                        .filter(seen -> overviews.get(node).saidWellAt(seen.asked()))
                        .map(seen -> new Untruth(Duration.ofNanos(seen.asked() - began), node, seen.response())))
                .max(Comparator.comparing(Untruth::afterTheFault));
    }

    private Stream<Crowd.Seen> failures(FleetNode node) {
        return crowds.get(node).stream()
                .flatMap(crowd -> crowd.since(began).stream())
                .filter(seen -> seen.response().status() != 200);
    }

    /** Returns each node's current headline. */
    public String headlines() {
        return overviews.keySet().stream()
                .map(node -> node + ": " + Reports.headline(node))
                .collect(Collectors.joining(" | "));
    }

    /**
     * Ends the fault, and waits until all is well. The clients stay until then, since only they can show that a site
     * has recovered.
     */
    @Override
    public void close() {
        try {
            end.run();
            watched.awaitWell();
        } finally {
            crowds.values().forEach(some -> some.forEach(Crowd::close));
            overviews.values().forEach(OverviewLog::close);
        }
    }
}
