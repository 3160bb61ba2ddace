package org.bolabaden.outrider.core.health.weights;

/**
 * What is known of a queue at the local servers, besides the mean times that the {@link WeightController} keeps.
 *
 * @param evidence the words for a queue that is {@link Status#PROVEN}
 * @param spread how the proxy spreads the clients once the local servers share them
 */
public record LocalQueueingEvidence(Status status, String evidence, Spread spread) {
    public static final LocalQueueingEvidence UNWATCHED = new LocalQueueingEvidence(Status.UNWATCHED, "");

    /** Creates the evidence for a pool whose proxy goes by the weights. */
    public LocalQueueingEvidence(Status status, String evidence) {
        this(status, evidence, Spread.BY_WEIGHT);
    }

    public LocalQueueingEvidence with(Spread other) {
        return new LocalQueueingEvidence(status, evidence, other);
    }

    public enum Spread {
        BY_WEIGHT,
        /** The server with the fewest open requests for its weight gets the next one. */
        BY_LOAD,
        /** Likewise, but the proxy ignores the weights, and counts all servers as one. */
        BY_LOAD_TOGETHER
    }

    public enum Status {
        /** HAProxy counts the local servers' requests, and its figures come soon enough to decide alone. */
        UNWATCHED,
        /** Requests queue there. */
        PROVEN,
        /** Nothing shows a queue. Long times may be those of heavy pages or long polls. */
        DOUBTED,
        /** The other servers are slow too, and would only lose their own clients. */
        NO_ROOM
    }
}
