package org.bolabaden.outrider.health.sentinel;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import org.bolabaden.outrider.config.registry.ServiceName;
import org.bolabaden.outrider.support.cause.Cause;
import org.bolabaden.outrider.support.cause.CauseKind;
import org.bolabaden.outrider.support.cause.Condition;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * A fault that endangers the next failover of a service.
 *
 * @param subject tells the risk from the service's other risks
 * @param title the fault and its place
 * @param next the remedy
 * @param patience how long the fault must last before it is reported
 */
record FailoverRisk(String subject, String title, String why, String next, Duration patience) {
    // Sentinels greet each other every 2 s, and a replica connects anew every second.
    private static final Duration USUAL = Duration.ofSeconds(5);
    // Sentinels learn of replicas, and correct their roles, every 10 s.
    private static final Duration SENTINELS_ROUND = Duration.ofSeconds(12);

    FailoverRisk(String subject, String title, String why, String next) {
        this(subject, title, why, next, USUAL);
    }

    /** Returns this risk for a fault that the Sentinels mend by themselves after a start or a failover. */
    FailoverRisk afterSentinelsRound() {
        return new FailoverRisk(subject, title, why, next, SENTINELS_ROUND);
    }

    Cause cause(ServiceName service, Instant since) {
        return new Cause(
                CauseKind.FAILOVER,
                service + " " + subject,
                Condition.TROUBLE,
                title,
                "the next failover of " + service + " may fail",
                why,
                next,
                since,
                Cause.About.ofService(service.value()),
                List.of());
    }

    /** Lists addresses in a sentence. */
    static String list(Collection<Endpoint> addresses) {
        return addresses.stream().map(Endpoint::toString).collect(Collectors.joining(", "));
    }
}
