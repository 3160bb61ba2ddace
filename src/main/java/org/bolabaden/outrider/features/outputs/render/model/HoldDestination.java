package org.bolabaden.outrider.features.outputs.render.model;

import java.time.Duration;
import java.util.Optional;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.routes.HopBackendNames;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.drain.ReleasePace;
import org.bolabaden.outrider.core.health.drain.SiteHold;

/**
 * The values of X-Outrider-To by which Traefik hands a held service's requests to HAProxy:
 * {@code KEY/BACKEND/HOLD/LAST-SECOND/PAUSE-MS/SERVER/ADDRESS/PORT}, and with a rate limit
 * {@code /GAP-MICROSECONDS/BURST-MICROSECONDS/BUCKET}. HAProxy appends the client's address to a bucket that ends in a colon. Pure.
 */
record HoldDestination(SiteHold hold, ServiceName service, EntryPointScheme scheme, boolean http2) {

    /** Returns the value with which a request waits; empty while none does. */
    Optional<String> waiting() {
        return hold.limit()
                .flatMap(limit -> value(limit.endSecond(), limit.pause())
                        .map(value -> value
                                + Optional.ofNullable(limit.paces().get(service))
                                        .map(this::paced)
                                        .orElse("")));
    }

    /** Returns the value with which a request gets the maintenance page; empty for another node's hold. */
    Optional<String> page() {
        return value(0, Duration.ZERO);
    }

    private Optional<String> value(long endSecond, Duration pause) {
        return hold.returnListener()
                .flatMap(listener -> listener.own(scheme)
                        .map(own -> String.join(
                                "/",
                                listener.key(),
                                HopBackendNames.HOLD,
                                hold.id(),
                                String.valueOf(endSecond),
                                String.valueOf(pause.toMillis()),
                                scheme.word() + (http2 ? ":h2" : ""),
                                own.address().host(),
                                String.valueOf(own.address().port()))));
    }

    private String paced(ReleasePace pace) {
        long gap = Math.max(1, pace.gap().toNanos() / 1_000);
        long burst = gap * (Math.min(pace.burst(), SiteHold.MAX_WAITING) - 1);
        return "/" + gap + "/" + burst + "/" + hold.id() + service + (pace.shared() ? "" : ":");
    }
}
