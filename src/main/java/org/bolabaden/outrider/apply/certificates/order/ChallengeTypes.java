package org.bolabaden.outrider.apply.certificates.order;

import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.apply.certificates.order.acme.TokenFetcher;
import org.bolabaden.outrider.apply.dns.update.TextPropagation;
import org.bolabaden.outrider.apply.dns.update.ZoneTexts;
import org.bolabaden.outrider.config.registry.settings.NodeSettings;
import org.bolabaden.outrider.support.http.HttpCaller;

/**
 * The means for HTTP-01 and DNS-01.
 *
 * @param web the client for a DNS provider's API
 * @param environment the variables, which may hold that provider's token
 */
record ChallengeTypes(
        TokenFetcher fetcher, TextPropagation propagation, HttpCaller web, Map<String, String> environment) {
    private static final Duration DEADLINE = Duration.ofSeconds(15);
    private static final int LONGEST_ANSWER = 1024 * 1024;

    static ChallengeTypes ofTheMachine(Vertx vertx) {
        return new ChallengeTypes(
                TokenFetcher.ofTheMachine(vertx),
                TextPropagation.PUBLIC,
                new HttpCaller(vertx, DEADLINE, LONGEST_ANSWER),
                System.getenv());
    }

    /** Returns the TXT records at the provider of {@code dns:}, or empty without one. */
    Optional<ChallengeTexts> texts(NodeSettings settings, OrderFiles files) {
        return settings.dns().map(dns -> new ChallengeTexts(ZoneTexts.of(dns, environment, web), files));
    }

    @Override
    public String toString() {
        return "HTTP-01 and DNS-01";
    }
}
