package org.bolabaden.outrider.core.health.sentinel.risks;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Fault;
import org.bolabaden.outrider.support.names.Endpoint;
import org.jspecify.annotations.Nullable;

/**
 * A fault that endangers the next failover of a service.
 *
 * @param subject tells the risk from the service's other risks
 * @param title the fault and its place
 * @param remedy the remedy
 * @param timeout how long the fault must last before it is reported
 * @param backend the backend whose failed check or drain would explain the fault
 */
record FailoverRisk(
        String subject, String title, String why, String remedy, Duration timeout, Optional<BackendId> backend) {
    // Sentinels greet each other every 2 s, and a replica connects anew every second.
    private static final Duration USUAL = Duration.ofSeconds(5);
    // Sentinels learn of replicas, and correct their roles, every 10 s.
    private static final Duration SENTINELS_ROUND = Duration.ofSeconds(12);

    FailoverRisk(String subject, String title, String why, String remedy) {
        this(subject, title, why, remedy, USUAL, Optional.empty());
    }

    /** Returns this risk for a fault that the Sentinels fix by themselves after a start or a failover. */
    FailoverRisk afterSentinelsRound() {
        return after(SENTINELS_ROUND);
    }

    FailoverRisk after(Duration wait) {
        return new FailoverRisk(subject, title, why, remedy, wait, backend);
    }

    FailoverRisk about(@Nullable BackendId server) {
        return new FailoverRisk(subject, title, why, remedy, timeout, Optional.ofNullable(server));
    }

    Fault fault(ServiceName service) {
        return Fault.of(cause(service)).after(timeout);
    }

    Cause cause(ServiceName service) {
        if (subject.equals(WriteRefusalDiagnosis.SUBJECT)) {
            return Cause.ofOutage(
                    CauseKind.WRITES_REFUSED, service.value(), title, why, remedy, List.of(service.value()));
        }
        return Cause.of(CauseKind.FAILOVER, service + " " + subject, title, why, remedy)
                .effect(
                        subject.equals(StalledFailoverDiagnosis.SUBJECT)
                                ? ""
                                : "the next failover of " + service + " may fail")
                .about(new Cause.About(
                        Optional.empty(),
                        Optional.of(service.value()),
                        backend.map(id -> id.endpoint().toString())));
    }

    /** Lists addresses in a sentence. */
    static String list(Collection<Endpoint> addresses) {
        return addresses.stream().map(Endpoint::toString).collect(Collectors.joining(", "));
    }
}
