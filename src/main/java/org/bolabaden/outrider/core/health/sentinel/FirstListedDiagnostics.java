package org.bolabaden.outrider.core.health.sentinel;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.OneBackendRule;
import org.bolabaden.outrider.core.health.sentinel.decision.FirstListedState;
import org.bolabaden.outrider.core.health.sentinel.decision.Primary;
import org.bolabaden.outrider.core.health.sentinel.replies.RedisRole;
import org.bolabaden.outrider.core.health.sentinel.sessions.RedisConnectionStatus;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.redis.ConnectionError;

/** Tells the operator where a service that names no primary needs a line in services.yaml. Pure. */
record FirstListedDiagnostics(FirstListedState state, Instant now) {
    /**
     * Returns the service's most urgent fault, if it has any.
     *
     * @param connections the connections to all Redis servers
     */
    static Optional<Cause> of(FirstListedState state, List<RedisConnectionStatus> connections, Instant now) {
        FirstListedDiagnostics service = new FirstListedDiagnostics(state, now);
        return switch (state.primary()) {
            case Primary.Pooled _ -> Optional.of(service.pooled());
            case Primary.Withheld withheld -> Optional.of(service.closed(withheld));
            case Primary.Unknown _ -> Optional.empty();
            case Primary.Offered _ -> service.unusedMaster().or(() -> service.roleRefused(connections));
        };
    }

    private Cause pooled() {
        return cause(
                CauseKind.TWO_COPIES,
                "still sends sessions to all its backends",
                "they have all had sessions before, and may have different data, so Outrider does not choose one",
                "If they share their data or have none, " + add(OneBackendRule.POOL_LINE)
                        + ". Otherwise name the one that has the data, as in '" + state.primaryLine(state.inUse())
                        + "'.");
    }

    private Cause closed(Primary.Withheld withheld) {
        return cause(
                CauseKind.TWO_COPIES,
                "is closed, because it has two Redis masters",
                withheld.reason(),
                "Make one a replica of the other with REPLICAOF, which discards its data. Or name the one that has"
                        + " the data: " + add(state.primaryLine(state.inUse())) + ", for example.");
    }

    private Optional<Cause> unusedMaster() {
        if (state.roles().last(state.inUse()).orElse(null) instanceof RedisRole.Replica) {
            return Optional.empty();
        }
        return state.tracked().listed().keySet().stream()
                .filter(server -> !server.equals(state.inUse())
                        && state.roles().last(server).orElse(null) instanceof RedisRole.Master)
                .sorted()
                .findFirst()
                .map(other -> cause(
                        CauseKind.SECOND_COPY,
                        "does not use the Redis master " + name(other),
                        "all sessions go to " + name(state.inUse()) + ", even while that is down, because "
                                + name(other) + " does not replicate it",
                        "Make " + name(other) + " a replica with REPLICAOF, which discards its data. If it has the"
                                + " right data, " + add(state.primaryLine(other)) + "."));
    }

    private Optional<Cause> roleRefused(List<RedisConnectionStatus> connections) {
        return connections.stream()
                .filter(connection -> connection.address().equals(state.inUse())
                        && connection.services().contains(state.tracked().service()))
                .flatMap(connection -> connection.reason().stream())
                .filter(ConnectionError::isRefusal)
                .findFirst()
                .map(why -> cause(
                        CauseKind.COPIES,
                        "uses " + name(state.inUse()) + ", which may be a Redis replica",
                        "it does not tell its role: " + why,
                        "Give Outrider the password: " + add("check: {type: redis, password_file: FILE}")
                                + ". Or name the master there, as in '" + state.primaryLine(state.inUse()) + "'."));
    }

    private String add(String line) {
        return "add '" + line + "' to tcp." + state.tracked().service() + " in services.yaml";
    }

    private Endpoint name(Endpoint address) {
        return state.backend(address).endpoint();
    }

    private Cause cause(CauseKind kind, String title, String why, String remedy) {
        String service = state.tracked().service().value();
        return Cause.ofService(kind, service, service + " " + title, why, remedy);
    }
}
