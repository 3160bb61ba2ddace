package org.bolabaden.outrider.apply.haproxy.sync;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.apply.haproxy.socket.RuntimeApiCommand;
import org.bolabaden.outrider.apply.haproxy.socket.ServerRef;
import org.bolabaden.outrider.plan.ServerPlan;

/**
 * What an observing Outrider would do now about faults. Both maps give the reason, by {@code backend/server}. Pure.
 *
 * @param removed the servers that HAProxy uses, and Outrider would take out; an operator's drain is no fault
 * @param lowered the servers whose weight Outrider would lower
 */
public record DryRunChanges(Map<String, String> removed, Map<String, String> lowered) {
    public static final DryRunChanges NONE = new DryRunChanges(Map.of(), Map.of());

    static DryRunChanges of(List<RuntimeApiCommand> due, DesiredAndActualState compared) {
        if (due.isEmpty()) {
            return NONE;
        }
        Set<ServerRef> out = new HashSet<>();
        Set<String> weighted = new HashSet<>();
        for (RuntimeApiCommand command : due) {
            switch (command) {
                case RuntimeApiCommand.HealthDown _, RuntimeApiCommand.SetState _ -> out.add(command.server());
                // A server of weight 1 loses its share when the others are raised.
                case RuntimeApiCommand.SetWeight _ ->
                    weighted.add(command.server().backend());
                default -> {}
            }
        }
        DryRunChanges changes = new DryRunChanges(new HashMap<>(), new HashMap<>());
        compared.plan().services().values().stream()
                .flatMap(service -> service.servers().stream())
                .forEach(server -> {
                    ServerRef ref =
                            compared.mapping().servers().get(server.backend().id());
                    if (ref != null) {
                        changes.add(ref, server, out.contains(ref), weighted.contains(ref.backend()));
                    }
                });
        return changes;
    }

    private void add(ServerRef ref, ServerPlan server, boolean out, boolean weighted) {
        if (out && server.admin() == ServerPlan.Admin.MAINT) {
            removed.put(ref.toString(), server.reason());
        } else if (weighted) {
            server.share()
                    .filter(share -> !share.isReturning())
                    .ifPresent(share -> lowered.put(ref.toString(), share.why()));
        }
    }
}
