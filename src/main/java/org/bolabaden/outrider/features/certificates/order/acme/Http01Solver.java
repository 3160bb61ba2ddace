package org.bolabaden.outrider.features.certificates.order.acme;

import java.time.Duration;
import java.util.Optional;
import org.bolabaden.outrider.features.fleet.traefik.AcmeChallengeReachability;

/**
 * Answers HTTP-01, for which nothing has to be published: every node's {@code Http01ChallengeServer} answers once it
 * has heard of the order.
 *
 * @param obstacle what in this node's Traefik is known to stop challenges, with its remedy
 * @param takeover how long the nodes need to take the connections of port 80; empty if the challenge gets through
 *     without that
 */
public record Http01Solver(Http01SelfTestResult test, Optional<String> obstacle, Optional<Duration> takeover)
        implements ChallengeSolver {
    /**
     * Decides whether the nodes take port 80. That delays its clients, so a middleware that may let the CA pass is
     * tried first.
     *
     * @param refused whether the CA has refused the last order of the name
     */
    public static boolean needsPort(
            AcmeChallengeReachability.Barrier barrier, Http01SelfTestResult test, boolean refused) {
        return switch (barrier) {
            case NONE -> false;
            case POSSIBLE -> refused || test.misses().stream().anyMatch(Http01TokenFetcher.Miss::answered);
            case CERTAIN -> true;
        };
    }

    @Override
    public boolean needsPort() {
        return takeover.isPresent();
    }

    // No self-test can shorten this wait, because the nodes' own connections are not taken.
    @Override
    public void awaitVisible() throws InterruptedException {
        Thread.sleep(takeover.orElse(Duration.ZERO));
    }

    @Override
    public String type() {
        return "http-01";
    }

    @Override
    public OrderException explain(OrderException refusal) {
        if (!AcmeErrorTranslator.isUnanswered(refusal)) {
            return refusal;
        }
        // The CA tries one address of several. It may also have met a brief fault, or an old record in its
        // cache.
        boolean promising = test.passedSomewhere()
                || (refusal.problem().equals("connection") && !test.addresses().isEmpty());
        return refusal.ofChallenge(
                new FailedChallenge(false, promising, test.failure()), test.remedy(refusal, obstacle));
    }
}
