package org.bolabaden.outrider.core.haproxy.sync;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.core.haproxy.sync.WithheldChange.LoweredWeight;
import org.bolabaden.outrider.core.haproxy.sync.WithheldChange.WithheldAction;
import org.bolabaden.outrider.core.plan.PlanEvidence;
import org.bolabaden.outrider.core.plan.ServerPlan;
import org.bolabaden.outrider.core.plan.ServicePlan;

/**
 * What Outrider would do now, were it not in a dry run. It follows from the commands that are due, so it has nothing
 * that Outrider would leave to HAProxy or to the operator. Pure.
 *
 * @param byServer by {@code backend/server}
 */
public record DryRunChanges(Map<String, WithheldChange> byServer) {
    public static final DryRunChanges NONE = new DryRunChanges(Map.of());

    static DryRunChanges of(List<RuntimeApiCommand> due, ReconcileSnapshot snapshot) {
        if (due.isEmpty()) {
            return NONE;
        }
        Set<ServerRef> out = new HashSet<>();
        Map<ServerRef, Integer> weights = new HashMap<>();
        for (RuntimeApiCommand command : due) {
            switch (command) {
                case RuntimeApiCommand.HealthDown _, RuntimeApiCommand.SetState _ -> out.add(command.server());
                case RuntimeApiCommand.SetWeight set ->
                    weights.put(set.server(), set.weight().value());
                default -> {}
            }
        }
        ToIntFunction<ServerRef> weightOf = ref -> weights.getOrDefault(
                ref, snapshot.actual().server(ref).map(ServerState::weight).orElse(0));
        Map<String, WithheldChange> changes = new HashMap<>();
        for (ServicePlan service : snapshot.plan().services().values()) {
            Map<ServerRef, ServerPlan> servers = mapped(service, snapshot);
            // A server of weight 1 loses its share when the others are raised.
            boolean weighted = servers.keySet().stream().anyMatch(weights::containsKey);
            servers.forEach((ref, server) -> {
                if (out.contains(ref) && server.admin() != ServerPlan.Admin.READY) {
                    changes.put(ref.toString(), WithheldChange.removal(server));
                } else if (weighted
                        && server.share().filter(share -> !share.isReturning()).isPresent()) {
                    changes.put(ref.toString(), lowering(ref, server, servers.keySet(), weightOf));
                }
            });
        }
        return new DryRunChanges(changes);
    }

    private static Map<ServerRef, ServerPlan> mapped(ServicePlan service, ReconcileSnapshot snapshot) {
        Map<ServerRef, ServerPlan> servers = new HashMap<>();
        for (ServerPlan server : service.servers()) {
            ServerRef ref = snapshot.mapping().servers().get(server.backend().id());
            if (ref != null) {
                servers.put(ref, server);
            }
        }
        return servers;
    }

    private static WithheldChange lowering(
            ServerRef ref, ServerPlan server, Set<ServerRef> pool, ToIntFunction<ServerRef> weightOf) {
        int others = pool.stream()
                .filter(other -> !other.equals(ref))
                .mapToInt(weightOf)
                .max()
                .orElse(0);
        return new WithheldChange(
                WithheldAction.WEIGHTS,
                PlanEvidence.of(server),
                Optional.of(new LoweredWeight(weightOf.applyAsInt(ref), others)),
                server.share());
    }

    /** Returns the change that a fault of the server would cause. An operator's drain is no fault. */
    public Optional<WithheldChange> forFault(String server) {
        return Optional.ofNullable(byServer.get(server)).filter(change -> change.action() != WithheldAction.DRAIN);
    }
}
