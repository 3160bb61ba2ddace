package org.bolabaden.outrider.core.haproxy.sync;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.values.Weight;
import org.bolabaden.outrider.core.haproxy.desired.DesiredState;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;

/** Names the weights in a hand-written backend that are neither the file's nor Outrider's. Pure. */
final class ManualWeightsWarning {
    private static final int MAX_LINES = 10;

    private ManualWeightsWarning() {}

    static Optional<Cause> note(DesiredState.Pool pool, ReconcileSnapshot snapshot) {
        Map<ServerRef, Weight> desired = new LinkedHashMap<>();
        pool.servers().forEach(server -> desired.put(server.ref(), server.weight()));
        desired.putAll(pool.unlisted());
        List<ServerState> others = desired.keySet().stream()
                .flatMap(ref -> snapshot.actual().server(ref).stream())
                .filter(server -> !server.agentConfigured()
                        && !server.fromSrvRecord()
                        && server.weight() != server.initialWeight()
                        && !new Weight(server.weight()).equals(desired.get(server.ref())))
                .toList();
        if (others.isEmpty()) {
            return Optional.empty();
        }
        ServerRef first = others.getFirst().ref();
        String service = pool.servers().getFirst().backend().service().value();
        return Optional.of(Cause.of(
                        CauseKind.HAPROXY_DIFFERS,
                        service + " weights",
                        "the weights of " + first.backend() + " differ from haproxy.cfg",
                        others.stream()
                                .limit(MAX_LINES)
                                .map(ManualWeightsWarning::line)
                                .collect(Collectors.joining("\n")),
                        "To go back to the file's weight, send 'set weight " + first + " "
                                + others.getFirst().initialWeight() + "' to HAProxy's socket.")
                .as(Condition.WELL)
                .effect(
                        others.stream()
                                        .anyMatch(server -> server.weight() > 0
                                                && !snapshot.actual().backup(server.ref()))
                                ? "Outrider has paused adjusting this backend's weights"
                                : "")
                .aboutService(service));
    }

    private static String line(ServerState server) {
        return server.ref() + " has the weight " + server.weight() + " at run time, but " + server.initialWeight()
                + " in haproxy.cfg.";
    }
}
