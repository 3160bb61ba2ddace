package org.bolabaden.outrider.endtoend.rig;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.LockSupport;

/**
 * Reads one node's overview twice a second, and finds the clients that the node failed while it said that all is well.
 */
public final class OverviewLog implements AutoCloseable {
    private static final Duration PACE = Duration.ofMillis(500);

    private final ConcurrentSkipListMap<Long, JsonNode> overviews = new ConcurrentSkipListMap<>();
    private volatile boolean stopped;

    public OverviewLog(FleetNode node) {
        Thread.startVirtualThread(() -> {
            while (!stopped) {
                JsonNode overview = Reports.overview(node);
                overviews.put(System.nanoTime(), overview);
                LockSupport.parkNanos(PACE.toNanos());
            }
        });
    }

    private static boolean isWell(Map.Entry<Long, JsonNode> overview) {
        return overview != null && overview.getValue().path("headline").asText().startsWith(WatchedFleet.WELL);
    }

    /** Returns true if the node said "All is well" both before and after that time of the nano clock. */
    boolean saidWellAt(long nanos) {
        return isWell(overviews.floorEntry(nanos)) && isWell(overviews.ceilingEntry(nanos));
    }

    /**
     * All overviews whose condition is not well, by the nano clock. A mere notice, such as of a new pool, is no alert.
     */
    public Map<Long, JsonNode> alerts() {
        Map<Long, JsonNode> alerts = new TreeMap<>(overviews);
        alerts.values().removeIf(overview -> overview.path("condition").asText().equals("well"));
        return alerts;
    }

    @Override
    public void close() {
        stopped = true;
    }
}
