package org.bolabaden.outrider.core.health.replicas;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.DiagnosticsProvider;

/**
 * Asks the backends of {@linkplain LikelyRedisPoolDetector Redis pools} for their roles, and reports a pool that has a
 * primary and a replica. It has no schedule: a request follows a check that has passed, so a backend that is down gets
 * none.
 */
public final class RedisPrimaryReplicaMixDetector implements Stage, DiagnosticsProvider {

    private static final ServiceName PROBE_SERVICE = new ServiceName("role.outrider.invalid");

    // Roles seldom change. A replica is asked sooner, so that the cause ends soon after it has become independent.
    private static final Duration USUAL_PAUSE = Duration.ofMinutes(5);
    private static final Duration SHORT_PAUSE = Duration.ofSeconds(30);

    private final Supplier<Registry> written;
    private final Function<Backend, CompletionStage<ProbeResult>> prober;
    private volatile Map<BackendId, Server> servers = Map.of();

    private enum Role {
        UNKNOWN,
        PRIMARY,
        REPLICA
    }

    /** One backend of a pool. The probe engine's thread writes its fields. */
    private static final class Server {
        private final Backend backend;
        private final Service service;
        private volatile Role role = Role.UNKNOWN;
        private volatile Instant probedAt = Instant.MIN;
        private volatile boolean hasFailed;

        Server(Backend backend, Service service) {
            this.backend = backend;
            this.service = service;
        }

        /** A server that was down may have come back in another role. */
        boolean isDue(Instant now) {
            Duration pause = hasFailed || role == Role.REPLICA ? SHORT_PAUSE : USUAL_PAUSE;
            return Duration.between(probedAt, now).abs().compareTo(pause) >= 0;
        }
    }

    /**
     * Creates a detector that knows no pool yet.
     *
     * @param written the registry of the user's files, since only there a line can be added
     * @param prober makes one check
     */
    public RedisPrimaryReplicaMixDetector(
            Supplier<Registry> written, Function<Backend, CompletionStage<ProbeResult>> prober) {
        this.written = written;
        this.prober = prober;
    }

    @Override
    public void configure(Configuration running) {
        follow();
    }

    void follow() {
        Map<BackendId, Server> next = new HashMap<>();
        for (Service service : written.get().services().values()) {
            for (Backend backend : LikelyRedisPoolDetector.askable(service)) {
                Server known = servers.get(backend.id());
                next.put(
                        backend.id(),
                        known != null && known.service.equals(service) ? known : new Server(backend, service));
            }
        }
        servers = next;
    }

    /** Takes the result of a backend's own check. Never blocks. */
    public void checked(Backend backend, ProbeResult result) {
        Server server = servers.get(backend.id());
        if (server == null) {
            return;
        }
        if (result.failure().filter(FailureReason::isStandby).isPresent()) {
            server.role = Role.UNKNOWN;
        }
        if (!result.passed()) {
            server.hasFailed = true;
        } else if (server.isDue(result.at())) {
            server.probedAt = result.at();
            server.hasFailed = false;
            var _ = prober.apply(server.backend.of(PROBE_SERVICE, server.backend.check()))
                    .thenAccept(roleResult -> answered(server, roleResult));
        }
    }

    private static void answered(Server server, ProbeResult result) {
        if (result.passed()) {
            server.role = Role.PRIMARY;
        } else if (result.failure().map(FailureReason::detail).equals(Optional.of("is_replica"))) {
            server.role = Role.REPLICA;
        }
    }

    @Override
    public List<Cause> causes(Instant now) {
        Map<BackendId, Server> all = servers;
        return all.values().stream()
                .filter(server -> server.role == Role.REPLICA)
                .collect(Collectors.toMap(
                        server -> server.service.name(), server -> server.service, (first, _) -> first))
                .values()
                .stream()
                .flatMap(service -> cause(service, all).stream())
                .toList();
    }

    /** A pool of replicas alone is meant for reading, and has no fault. */
    private static Optional<Cause> cause(Service service, Map<BackendId, Server> all) {
        return first(Role.PRIMARY, service, all)
                .flatMap(
                        primary -> first(Role.REPLICA, service, all)
                                .map(
                                        replica -> Cause.ofService(
                                                CauseKind.REPLICA,
                                                service.name().value(),
                                                service.name() + " sends writes to a Redis replica",
                                                primary.id().endpoint() + " is a primary and "
                                                        + replica.id().endpoint()
                                                        + " is a replica, which refuses writes, but both get sessions",
                                                "Add the line '" + LikelyRedisPoolDetector.primaryLine(primary, service)
                                                        + "' to tcp."
                                                        + service.name()
                                                        + " in services.yaml. For failover, set sentinel instead (docs/reference/services.md#redis).")));
    }

    private static Optional<Backend> first(Role role, Service service, Map<BackendId, Server> all) {
        return service.backends().stream()
                .filter(backend -> {
                    Server server = all.get(backend.id());
                    return server != null && server.role == role;
                })
                .findFirst();
    }
}
