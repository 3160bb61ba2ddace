package org.bolabaden.outrider.report.notify.send;

import java.time.Duration;
import java.util.Optional;

/** The result of one attempt to deliver a message. */
public sealed interface Outcome {
    /** Describes the result of the delivery in one line, without secrets. */
    String words();

    /** The receiver accepted the message. */
    record Delivered(String words) implements Outcome {}

    /**
     * The receiver passed the message to only some of its targets. It is not retried, because those targets would get
     * it again.
     */
    record PartlyDelivered(String words) implements Outcome {}

    /**
     * The message was not delivered.
     *
     * @param retryAfter how long the receiver asks Outrider to wait; empty if it did not say
     * @param limited whether the receiver is only rate-limiting, which is not a fault
     */
    record Failed(String words, Optional<Duration> retryAfter, boolean limited) implements Outcome {
        static Failed because(String words) {
            return new Failed(words, Optional.empty(), false);
        }
    }
}
