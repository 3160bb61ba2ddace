package org.bolabaden.outrider.core.report.overview;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;

/** Finds the causes from the Sentinels that only repeat what a backend's check or its drain says. Pure. */
final class SentinelFaultDeduplicator {

    // The Sentinels may see a server return some seconds after its check has.
    private static final Duration RETURNING = Duration.ofSeconds(5);

    private SentinelFaultDeduplicator() {}

    static boolean includes(Cause cause, List<OverviewInput.OfService> services, Instant now) {
        return cause.kind() == CauseKind.FAILOVER
                && services.stream()
                        .filter(service -> cause.about().service().equals(Optional.of(service.name())))
                        .flatMap(service -> service.backends().stream())
                        .filter(backend -> cause.about().backend().equals(Optional.of(backend.name())))
                        .anyMatch(backend -> backend.planned()
                                || backend.isFaulty()
                                || now.isBefore(backend.since().plus(RETURNING)));
    }
}
