package org.bolabaden.outrider.core.health.sentinel.risks;

import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelReplicaReply;
import org.bolabaden.outrider.core.health.sentinel.sessions.RedisConnectionStatus;
import org.bolabaden.outrider.support.names.Endpoint;

/** Finds that no listed server replicates a healthy primary, so that none could take its place. Pure. */
final class MissingReplicaDiagnosis {
    private static final String SUBJECT = "no replica";

    private MissingReplicaDiagnosis() {}

    static Optional<FailoverRisk> of(FailoverReadiness readiness, Endpoint primary) {
        List<Endpoint> others = readiness.servers().stream()
                .map(RedisConnectionStatus::address)
                .filter(server -> !server.equals(primary))
                .toList();
        // One Redis with one Sentinel, as on a single node, is not meant to fail over.
        boolean single = others.isEmpty() && readiness.tracked().sentinels().size() == 1;
        if (single
                || !readiness.linkedReplicas().isEmpty()
                || others.stream().anyMatch(server -> replicatesUnheard(readiness, server))) {
            return Optional.empty();
        }
        String title = readiness.tracked().service() + " has no replica that can be promoted";
        FailoverRisk risk = others.isEmpty()
                ? new FailoverRisk(
                        SUBJECT,
                        title,
                        "the primary " + primary + " is its only backend",
                        "Start a Redis with 'replicaof " + primary.host() + " " + primary.port()
                                + "' on another host, and add it to the service's backends.")
                : new FailoverRisk(
                        SUBJECT,
                        title,
                        "all other backends are down, or still copy the data of " + primary + ": "
                                + FailoverRisk.list(others),
                        "Start those that are down, and leave the primary running until one has its data.");
        return Optional.of(risk.afterSentinelsRound());
    }

    /** Returns true if only this node misses the server, by the word of the primary or else of a Sentinel. */
    private static boolean replicatesUnheard(FailoverReadiness readiness, Endpoint server) {
        SentinelReplicaReply fit = new SentinelReplicaReply(server, Optional.empty());
        return !readiness.roles().containsKey(server)
                && readiness
                        .attached()
                        .map(all -> all.addresses().contains(server)
                                && !all.lagging().contains(server))
                        .orElseGet(() -> !readiness
                                .sentinelsThat(sentinel -> sentinel.watched().contains(fit))
                                .isEmpty());
    }
}
