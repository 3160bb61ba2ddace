package org.bolabaden.outrider.core.haproxy.sync;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.haproxy.desired.DesiredState;
import org.bolabaden.outrider.core.haproxy.desired.ServiceToHaproxyMapping;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.ServerPlan.Admin;
import org.jspecify.annotations.Nullable;

/** Undoes Outrider's changes to hand-written servers whose backends have left the registry. Pure. */
final class NoLongerManagedServerRestorer {
    private NoLongerManagedServerRestorer() {}

    /**
     * Returns the changed servers that Outrider no longer manages. A backend that is listed but not matched keeps its
     * changes, because its name may not have been looked up yet.
     */
    static Map<ServerRef, OutriderServerOverride> find(
            Map<ServerRef, OutriderServerOverride> changes,
            Plan plan,
            DesiredState desired,
            ServiceToHaproxyMapping mapping,
            ActualState actual) {
        if (changes.isEmpty()) {
            return changes;
        }
        Map<ServerRef, OutriderServerOverride> left = new HashMap<>(changes);
        for (DesiredState.Pool pool : desired.pools()) {
            pool.servers().forEach(server -> left.remove(server.ref()));
            pool.surplus().forEach(left::remove);
            pool.unlisted()
                    .keySet()
                    .forEach(ref -> left.computeIfPresent(ref, (_, change) -> ofUnlisted(ref, change, actual)));
        }
        if (!left.isEmpty()) {
            Set<String> unmatched = plan.services().values().stream()
                    .flatMap(service -> service.servers().stream())
                    .map(server -> server.backend().id())
                    .filter(backend -> !mapping.servers().containsKey(backend))
                    .map(BackendId::toString)
                    .collect(Collectors.toSet());
            left.values().removeIf(change -> unmatched.contains(change.owner()));
        }
        return left;
    }

    /**
     * Returns what is to be undone at an unlisted server of a managed pool, which sets its weight. An empty slot loses
     * its drain, or the next address that HAProxy puts there would get no clients.
     */
    private static @Nullable OutriderServerOverride ofUnlisted(
            ServerRef ref, OutriderServerOverride change, ActualState actual) {
        return actual.server(ref)
                .filter(now -> change.admin() == Admin.DRAIN
                        && now.isEmptySlot(actual.byBackend().getOrDefault(ref.backend(), List.of())))
                .map(_ -> change.withWeight(Optional.empty()))
                .orElse(null);
    }

    /** Returns the commands that make the server what haproxy.cfg and the operator have made it. */
    static List<RuntimeApiCommand> undo(OutriderServerOverride change, ServerState now) {
        List<RuntimeApiCommand> commands = new ArrayList<>();
        if (change.weight().equals(Optional.of(now.weight()))) {
            commands.add(new RuntimeApiCommand.SetFullWeight(now.ref(), true));
        }
        if (change.admin() == Admin.DRAIN && now.admin() == Admin.DRAIN) {
            commands.add(new RuntimeApiCommand.SetState(now.ref(), Admin.READY));
        }
        if (change.down() && !now.checkConfigured()) {
            commands.add(new RuntimeApiCommand.HealthUp(now.ref()));
        }
        return commands;
    }
}
