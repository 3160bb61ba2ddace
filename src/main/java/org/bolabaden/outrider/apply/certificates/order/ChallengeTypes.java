package org.bolabaden.outrider.apply.certificates.order;

import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Map;
import org.bolabaden.outrider.apply.dns.update.TextPropagation;
import org.bolabaden.outrider.apply.dns.update.ZoneTexts;
import org.bolabaden.outrider.config.registry.NodeSettings;
import org.bolabaden.outrider.support.http.HttpCaller;

/**
 * Chooses between HTTP-01 and DNS-01 for a set of names.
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

    ChallengeAnswers of(WantedSet set, NodeSettings settings, String thumbprint, boolean insisting) {
        if (set.byDns() && settings.dns().isPresent()) {
            return new DnsAnswers(ZoneTexts.of(settings.dns().get(), environment, web), propagation);
        }
        return new HttpAnswers(set.names().names().getFirst(), thumbprint, fetcher, insisting);
    }

    @Override
    public String toString() {
        return "HTTP-01 and DNS-01";
    }
}
