package org.bolabaden.outrider.features.certificates.order;

import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.features.certificates.order.acme.Http01TokenFetcher;
import org.bolabaden.outrider.features.dns.update.TxtPropagationWait;
import org.bolabaden.outrider.features.dns.update.TxtRecordClient;
import org.bolabaden.outrider.support.http.VertxHttpClient;

/**
 * The means for HTTP-01 and DNS-01.
 *
 * @param http the client for a DNS provider's API
 * @param environment the variables, which may hold that provider's token
 */
record ChallengeSolverDependencies(
        Http01TokenFetcher fetcher,
        TxtPropagationWait propagation,
        VertxHttpClient http,
        Map<String, String> environment) {
    private static final Duration DEADLINE = Duration.ofSeconds(15);
    private static final int MAX_RESPONSE = 1024 * 1024;

    static ChallengeSolverDependencies ofTheMachine(Vertx vertx) {
        return new ChallengeSolverDependencies(
                Http01TokenFetcher.ofTheMachine(vertx),
                TxtPropagationWait.PUBLIC,
                new VertxHttpClient(vertx, DEADLINE, MAX_RESPONSE),
                System.getenv());
    }

    /** Returns the TXT records at the provider of {@code dns:}, or empty without one. */
    Optional<ChallengeTxtRecords> texts(NodeSettings settings, OrderStateFiles files) {
        return settings.dns().map(dns -> new ChallengeTxtRecords(TxtRecordClient.of(dns, environment, http), files));
    }

    @Override
    public String toString() {
        return "HTTP-01 and DNS-01";
    }
}
