package org.bolabaden.outrider.features.certificates.order.acme;

import java.time.Duration;
import java.util.Optional;

/** An order that failed, with what an operator can do about it. */
public final class OrderException extends Exception {
    private static final long serialVersionUID = 1L;

    /** How far a failed order got, which decides which nodes wait and for how long. */
    public enum Kind {
        /**
         * The CA counted nothing: it was not reached, or not asked to validate. Another node may have more luck.
         */
        LOCAL,
        /** The CA refused, or may have counted a failed validation. The whole fleet waits. */
        REFUSED,
        /**
         * The CA may have issued a certificate that no node has. The order counts as both refused and issued.
         */
        LOST
    }

    private final Kind kind;
    private final String remedy;
    private final Duration retryAfter;
    private final String problem;
    private final transient Optional<FailedChallenge> challenge;

    public OrderException(Kind kind, String reason, String remedy, Duration retryAfter) {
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

    public static OrderException local(String reason, String remedy) {
        return new OrderException(Kind.LOCAL, reason, remedy, Duration.ZERO);
    }

    public static OrderException lost(String reason) {
        return new OrderException(Kind.LOST, reason, AcmeErrorTranslator.TRIED_AGAIN, Duration.ZERO);
    }

    public static OrderException interrupted() {
        return lost("Outrider was stopped in the middle of the request");
    }

    /** Returns this failure as the CA's response of that type. */
    public OrderException ofProblem(String type) {
        return new OrderException(kind, reason(), remedy, retryAfter, type, challenge);
    }

    /** Returns this failure as that of a challenge, with a remedy that fits it. */
    public OrderException ofChallenge(FailedChallenge failed, String betterRemedy) {
        return new OrderException(kind, reason(), betterRemedy, retryAfter, problem, Optional.of(failed));
    }

    /** Returns the type of the CA's problem document, such as {@code connection}; empty if it sent none. */
    public String problem() {
        return problem;
    }

    public Optional<FailedChallenge> challenge() {
        return challenge;
    }

    public Kind kind() {
        return kind;
    }

    public String reason() {
        return String.valueOf(getMessage());
    }

    public String remedy() {
        return remedy;
    }

    /** Returns how long the CA has asked the fleet to wait. */
    public Duration retryAfter() {
        return retryAfter;
    }
}
