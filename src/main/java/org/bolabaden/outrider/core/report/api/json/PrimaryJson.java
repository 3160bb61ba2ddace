package org.bolabaden.outrider.core.report.api.json;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.health.sentinel.PrimaryStatus;
import org.bolabaden.outrider.core.health.sentinel.decision.Primary.Offered;
import org.bolabaden.outrider.core.health.sentinel.decision.Primary.Pooled;
import org.bolabaden.outrider.core.health.sentinel.decision.Primary.Unknown;
import org.bolabaden.outrider.core.health.sentinel.decision.Primary.Withheld;
import org.bolabaden.outrider.core.health.sentinel.replies.Epoch;
import org.bolabaden.outrider.core.health.sentinel.replies.MinReplicas;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelId;
import org.bolabaden.outrider.support.names.Endpoint;

/** Primaries and their failovers as JSON. This is public API: change it only on purpose. */
@RegisterForReflection
public final class PrimaryJson {
    private PrimaryJson() {}

    /**
     * The primary of a service.
     *
     * @param state {@code offered}, {@code withheld} or {@code unknown}
     * @param source how it is determined: {@code by hand}, {@code role}, "sentinel" or {@code default}
     * @param master the name under which the Sentinels monitor it
     * @param backend the backend that is offered as the primary
     * @param since since when it is offered or withheld
     * @param epoch the Sentinel epoch at which it was chosen
     * @param proof the evidence for the primary, or why there is none
     * @param minReplicas the replicas that it requires before it accepts a write; absent if it does not say
     */
    public record Primary(
            String state,
            String source,
            Optional<String> master,
            Optional<String> backend,
            Optional<Instant> since,
            Optional<Long> epoch,
            String proof,
            Optional<MinReplicas> minReplicas,
            List<Sentinel> sentinels,
            List<Server> servers) {}

    /**
     * One Redis Sentinel.
     *
     * @param names the server that it names as the primary
     * @param tilt whether it is in TILT mode, in which it does not trust its own timing
     * @param reason what is wrong with it
     */
    public record Sentinel(
            String address,
            Optional<String> id,
            boolean up,
            Instant since,
            Optional<String> names,
            Optional<Long> epoch,
            boolean tilt,
            Optional<String> reason) {}

    /**
     * The role that one Redis backend reports for itself.
     *
     * @param role {@code master}, {@code replica} or {@code unknown}
     * @param of the primary that it replicates from
     */
    public record Server(String backend, boolean up, String role, Optional<String> of, Optional<String> reason) {}

    /** One change of a primary. */
    public record Failover(
            String service, Optional<String> from, Optional<String> to, Optional<Long> epoch, List<Step> steps) {}

    /**
     * One step of a failover.
     *
     * @param step {@code sdown}, {@code odown}, {@code elected}, {@code selected}, {@code promoted}, {@code offered},
     *     {@code applied}, {@code sessions_cut}, {@code confirmed}, {@code writes_lost} or {@code abandoned}
     * @param afterMs milliseconds since the first step
     */
    public record Step(String step, Instant at, long afterMs, String detail) {}

    static Primary primary(PrimaryStatus status) {
        var primary = status.primary();
        return new Primary(
                state(status),
                status.source(),
                status.master(),
                primary.offered().map(BackendId::endpoint).map(Endpoint::toString),
                switch (primary) {
                    case Offered offered -> Optional.of(offered.since());
                    case Withheld withheld -> Optional.of(withheld.since());
                    case Unknown _, Pooled _ -> Optional.empty();
                },
                primary instanceof Offered offered ? offered.epoch().map(Epoch::value) : Optional.empty(),
                primary.reason(),
                status.minReplicas(),
                status.sentinels().stream().map(PrimaryJson::sentinel).toList(),
                status.servers().stream().map(PrimaryJson::server).toList());
    }

    static String state(PrimaryStatus status) {
        return switch (status.primary()) {
            case Offered offered -> "offered";
            case Withheld withheld -> "withheld";
            case Unknown _, Pooled _ -> "unknown";
        };
    }

    private static Sentinel sentinel(PrimaryStatus.OfSentinel sentinel) {
        return new Sentinel(
                sentinel.address().toString(),
                sentinel.id().map(SentinelId::value),
                sentinel.up(),
                sentinel.since(),
                sentinel.names().map(Endpoint::toString),
                sentinel.epoch().map(Epoch::value),
                sentinel.tilt(),
                sentinel.reason());
    }

    private static Server server(PrimaryStatus.OfServer server) {
        return new Server(
                server.backend().endpoint().toString(),
                server.up(),
                server.role(),
                server.of().map(Endpoint::toString),
                server.reason());
    }

    static List<Failover> failovers(PrimaryStatus status) {
        return status.failovers().stream().map(PrimaryJson::failover).toList();
    }

    private static Failover failover(org.bolabaden.outrider.core.health.sentinel.decision.Failover failover) {
        var steps = failover.steps();
        Instant first =
                steps.stream().map(step -> step.at()).min(Instant::compareTo).orElse(Instant.EPOCH);
        return new Failover(
                failover.service().value(),
                failover.from().map(Endpoint::toString),
                failover.to().map(Endpoint::toString),
                failover.epoch().map(Epoch::value),
                steps.stream()
                        .map(step -> new Step(
                                step.kind().word(),
                                step.at(),
                                Duration.between(first, step.at()).toMillis(),
                                step.detail()))
                        .toList());
    }
}
