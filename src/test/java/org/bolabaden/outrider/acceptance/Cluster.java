package org.bolabaden.outrider.acceptance;

import java.util.List;

/** Nodes under load, on which a {@link Scenario} runs. */
public interface Cluster {
    /** Waits until all nodes are healthy, so that one fault does not affect the measurement of the next. */
    void awaitWell();

    Traffic traffic();

    /** Counts the writes among these requests that were acknowledged and then lost. */
    long lostWrites(List<Request> requests);

    Report report();
}
