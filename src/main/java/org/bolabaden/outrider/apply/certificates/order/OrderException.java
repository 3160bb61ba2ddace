package org.bolabaden.outrider.apply.certificates.order;

import java.time.Duration;
import java.util.Optional;

/** An order that failed, with what an operator can do about it. */
final class OrderException extends Exception {
    private static final long serialVersionUID = 1L;

    /** How far a failed order got, which decides which nodes wait and for how long. */
    enum Kind {
        /**
         * The authority counted nothing: it was not reached, or not asked to validate. Another node may have more luck.
         */
        LOCAL,
        /** The authority refused, or may have counted a failed validation. The whole fleet waits. */
        REFUSED,
        /**
         * The authority may have issued a certificate that no node has. The order counts as both refused and issued.
         */
        LOST
    }

    private final Kind kind;
    private final String remedy;
    private final Duration retryAfter;
    private final String problem;
    private final transient Optional<FailedChallenge> challenge;

    OrderException(Kind kind, String reason, String remedy, Duration retryAfter) {
        this(kind, reason, remedy, retryAfter, "", Optional.empty());
    }

    private OrderException(
            Kind kind,
            String reason,
            String remedy,
            Duration retryAfter,
            String problem,
            Optional<FailedChallenge> challenge) {
        super(reason);
        this.problem = problem;
        this.challenge = challenge;
        this.kind = kind;
        this.remedy = remedy;
        this.retryAfter = retryAfter;
    }

    static OrderException local(String reason, String remedy) {
        return new OrderException(Kind.LOCAL, reason, remedy, Duration.ZERO);
    }

    static OrderException lost(String reason) {
        return new OrderException(Kind.LOST, reason, AcmeFailures.TRIED_AGAIN, Duration.ZERO);
    }

    static OrderException interrupted() {
        return lost("Outrider was stopped in the middle of the request");
    }

    /** Returns this failure as the authority's answer of that type. */
    OrderException ofProblem(String type) {
        return new OrderException(kind, reason(), remedy, retryAfter, type, challenge);
    }

    /** Returns this failure as that of a challenge, with a remedy that fits it. */
    OrderException ofChallenge(FailedChallenge failed, String betterRemedy) {
        return new OrderException(kind, reason(), betterRemedy, retryAfter, problem, Optional.of(failed));
    }

    /** Returns the type of the authority's problem document, such as {@code connection}; empty if it sent none. */
    String problem() {
        return problem;
    }

    Optional<FailedChallenge> challenge() {
        return challenge;
    }

    Kind kind() {
        return kind;
    }

    String reason() {
        return String.valueOf(getMessage());
    }

    String remedy() {
        return remedy;
    }

    /** Returns how long the authority has asked the fleet to wait. */
    Duration retryAfter() {
        return retryAfter;
    }
}
