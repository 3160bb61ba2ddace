package org.bolabaden.outrider.features.fleet;

import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.yaml.DurationText;
import org.bolabaden.outrider.core.health.drain.ReleasePace;
import org.bolabaden.outrider.features.fleet.traefik.model.Middleware;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfigTree;

/** Derives the pace of a release from the limits in Traefik's middlewares. Pure. */
final class RateLimitPaces {

    // Requests reach Traefik less evenly than they leave HAProxy. So they get half of the burst, and this share of the
    // rate.
    private static final double SHARE_OF_RATE = 0.98;
    // A limit on concurrent requests names no rate. Each request is taken to last this long.
    private static final Duration USUAL_RESPONSE = Duration.ofMillis(100);

    private RateLimitPaces() {}

    /** Returns the pace that all of these middlewares pass; empty if none limits. */
    static Optional<ReleasePace> of(Stream<Middleware> middlewares) {
        return middlewares.flatMap(middleware -> of(middleware).stream()).reduce(ReleasePace::and);
    }

    private static Optional<ReleasePace> of(Middleware middleware) {
        TraefikConfigTree settings = middleware.settings();
        TraefikConfigTree source = settings.at("sourceCriterion");
        boolean byHost = source.at("requestHost").node().asBoolean();
        return switch (middleware.type()) {
            case "ratelimit" ->
                pace(
                        period(settings.at("period").text()),
                        settings.at("average").node().asLong(),
                        settings.at("burst").node().asLong(1),
                        byHost);
            case "inflightreq" -> {
                long amount = settings.at("amount").node().asLong();
                yield pace(USUAL_RESPONSE, amount, amount, byHost || !source.exists());
            }
            default -> Optional.empty();
        };
    }

    /** Traefik's API writes a minute as {@code 1m0s}. */
    private static Duration period(String text) {
        return DurationText.parse(text).filter(Duration::isPositive).orElse(Duration.ofSeconds(1));
    }

    private static Optional<ReleasePace> pace(Duration period, long requests, long burst, boolean shared) {
        return requests <= 0
                ? Optional.empty()
                : Optional.of(new ReleasePace(
                        Duration.ofNanos((long) (period.toNanos() / (requests * SHARE_OF_RATE))),
                        Math.max(1, burst / 2),
                        shared));
    }
}
