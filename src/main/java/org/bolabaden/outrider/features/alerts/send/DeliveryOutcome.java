package org.bolabaden.outrider.features.alerts.send;

import java.time.Duration;
import java.util.Optional;

/** The result of one attempt to deliver a message. */
public sealed interface DeliveryOutcome {
    /** Describes the result of the delivery in one line, without secrets. */
    String text();

    /** The receiver accepted the message. */
    record Delivered(String text) implements DeliveryOutcome {}

    /**
     * The receiver passed the message to only some of its targets. It is not retried, because those targets would get
     * it again.
     */
    record PartlyDelivered(String text) implements DeliveryOutcome {}

    /**
     * The message was not delivered.
     *
     * @param retryAfter how long the receiver asks Outrider to wait; empty if it did not say
     */
    record Failed(String text, Optional<Duration> retryAfter, Failure failure) implements DeliveryOutcome {
        static Failed because(String text) {
            return new Failed(text, Optional.empty(), Failure.NO_ANSWER);
        }

        static Failed refused(String text) {
            return new Failed(text, Optional.empty(), Failure.REFUSED);
        }
    }

    /** How an attempt has failed. */
    enum Failure {
        NO_ANSWER,
        /** The receiver has a fault of its own, which may pass. */
        SERVER_ERROR,
        /** The receiver will give the same response until a setting is corrected. */
        REFUSED,
        /** The receiver has had too many messages. */
        LIMITED
    }
}
