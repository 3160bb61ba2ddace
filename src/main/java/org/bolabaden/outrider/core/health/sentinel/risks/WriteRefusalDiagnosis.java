package org.bolabaden.outrider.core.health.sentinel.risks;

import java.util.Optional;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Finds out why a primary that passes its health checks refuses writes or new clients. Its service is then down. Pure.
 */
final class WriteRefusalDiagnosis {
    static final String SUBJECT = "writes";

    private WriteRefusalDiagnosis() {}

    static Optional<FailoverRisk> of(FailoverReadiness readiness, Endpoint primary) {
        String title = readiness.tracked().service() + " refuses writes";
        if (readiness.primaryInfo().lacksReplicas()) {
            return Optional.of(new FailoverRisk(
                    SUBJECT,
                    title,
                    "the primary " + primary
                            + " has fewer replicas than its min-replicas-to-write, and answers NOREPLICAS",
                    "Start a replica. To write without one meanwhile, send 'CONFIG SET min-replicas-to-write 0' to "
                            + primary + "."));
        }
        if (readiness.primaryInfo().limits().full()) {
            return Optional.of(new FailoverRisk(
                    SUBJECT,
                    title,
                    "the primary " + primary + " has reached its maxmemory, and answers OOM",
                    "Delete keys, raise maxmemory, or set a maxmemory-policy that evicts keys."));
        }
        if (readiness.primaryInfo().limits().noRoom()) {
            return Optional.of(new FailoverRisk(
                    SUBJECT,
                    readiness.tracked().service() + " refuses new clients",
                    "the primary " + primary + " has reached its maxclients",
                    "Restart the application that holds too many connections, or raise maxclients."));
        }
        return Optional.empty();
    }
}
