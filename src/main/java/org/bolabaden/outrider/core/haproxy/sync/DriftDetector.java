package org.bolabaden.outrider.core.haproxy.sync;

import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.core.haproxy.desired.DesiredState;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand.SetFullWeight;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand.SetWeight;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.plan.Plan;
import org.jspecify.annotations.Nullable;

/**
 * Tells which commands undo a change from outside, because HAProxy had matched the same plan before. Confined to the
 * reconcile loop's thread.
 */
final class DriftDetector {
    private final RejectedCommands rejected;
    private final RemovedServerDrainTracker removed;
    private final ServerRecords records;
    private @Nullable Plan proven;
    private DesiredState asProven = new DesiredState(List.of());

    DriftDetector(RejectedCommands rejected, RemovedServerDrainTracker removed, ServerRecords records) {
        this.rejected = rejected;
        this.removed = removed;
        this.records = records;
    }

    void matched(Plan plan, DesiredState desired) {
        proven = plan;
        asProven = desired;
    }

    void forget() {
        proven = null;
    }

    List<RuntimeApiCommand> drifted(Plan plan, DesiredState desired, ActualState state, List<RuntimeApiCommand> todo) {
        if (todo.isEmpty() || !plan.equals(proven)) {
            return List.of();
        }
        Map<ServerRef, DesiredState.Server> before = asProven.byRef();
        Map<ServerRef, DesiredState.Server> now = desired.byRef();
        return todo.stream()
                .filter(command -> command.setting()
                        && !rejected.known(command)
                        && !follows(command, before.get(command.server()), now.get(command.server())))
                .filter(command -> !removed.isDrained(command.server()) && !followsACheck(command, state))
                .toList();
    }

    /** Returns true if the command follows from a result of HAProxy's own check, which is no change by hand. */
    private boolean followsACheck(RuntimeApiCommand command, ActualState state) {
        return records.of(command.server()).check().cannotHold()
                || (command instanceof RuntimeApiCommand.HealthDown
                        && state.server(command.server())
                                .filter(server -> server.checkEnabled() || server.agentEnabled())
                                .isPresent());
    }

    /**
     * Returns true if the command sets a weight whose desired value has changed under the same plan, because HAProxy
     * found other servers up or down, or has a new one. Such a command is not reported as drift.
     */
    private static boolean follows(
            RuntimeApiCommand command, DesiredState.@Nullable Server before, DesiredState.@Nullable Server now) {
        return (command instanceof SetWeight || command instanceof SetFullWeight)
                && now != null
                && (before == null || !before.weight().equals(now.weight()));
    }
}
