package org.bolabaden.outrider.core.health.weights;

import java.util.DoubleSummaryStatistics;
import java.util.List;

/**
 * The latency that a pool's clients are used to, in seconds. It moves only when all servers have moved, because a
 * single server that became faster may send empty pages. It belongs to the pool, so it also holds for a server that
 * comes back broken from a deploy.
 */
final class BaselineLatency {
    // Until the pool has had clients for so long and so many responses, its typical latency is the normal one.
    private static final double LEARNING_SECONDS = 5;
    private static final double LEARNING_RESPONSES = 60;
    // An overload must not become normal at once.
    private static final double RISE_SECONDS = 300;

    private double seconds;
    private double age;
    private double responses;

    /**
     * Takes the latencies of the servers that have their whole weight, and returns the normal one; 0 while it is
     * unknown.
     */
    double next(List<ServerLatencyTracker> servers, double typical, double rate, double elapsed) {
        if (servers.size() < 2) {
            return seconds;
        }
        age += elapsed;
        responses += rate * elapsed;
        if (seconds == 0 || age < LEARNING_SECONDS || responses < LEARNING_RESPONSES) {
            seconds = typical;
        }
        DoubleSummaryStatistics all =
                servers.stream().mapToDouble(ServerLatencyTracker::steady).summaryStatistics();
        seconds = Math.min(all.getMax(), seconds + Math.max(0, all.getMin() - seconds) * elapsed / RISE_SECONDS);
        return seconds;
    }
}
