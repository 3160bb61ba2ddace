package org.bolabaden.outrider.core.haproxy.sync;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.haproxy.desired.DesiredState;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.PlanEvidence;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;

/**
 * Says what an observing Outrider would have sent to HAProxy. The reconcile loop's thread tells it, and any thread may
 * ask.
 */
public final class DryRunCommandReporter {

    private final EventSink events;
    private Set<List<Object>> open = Set.of();
    private volatile DryRunChanges changes = DryRunChanges.NONE;

    DryRunCommandReporter(EventSink events) {
        this.events = events;
    }

    /**
     * Takes the commands that are due. They stay due, so each kind is reported once for a server, until it is no longer
     * needed.
     */
    void take(List<RuntimeApiCommand> due, ReconcileSnapshot snapshot) {
        List<RuntimeApiCommand> changing = due.stream()
                .filter(command -> changesSomething(command, snapshot.actual()))
                .toList();
        changes = DryRunChanges.of(changing, snapshot);
        Set<List<Object>> now = new HashSet<>();
        Map<ServerRef, DesiredState.Server> servers =
                due.isEmpty() ? Map.of() : snapshot.desired().byRef();
        for (RuntimeApiCommand command : changing) {
            List<Object> kind = List.of(command.server(), command.getClass());
            if (now.add(kind) && !open.contains(kind)) {
                report(
                        command,
                        Optional.ofNullable(servers.get(command.server())).map(DesiredState.Server::backend),
                        snapshot.plan());
            }
        }
        open = now;
    }

    public DryRunChanges changes() {
        return changes;
    }

    private static boolean changesSomething(RuntimeApiCommand command, ActualState actual) {
        return switch (command) {
            case RuntimeApiCommand.CountSessions _ -> false;
            case RuntimeApiCommand.ShutSessions _ -> actual.sessions(command.server()) > 0;
            case RuntimeApiCommand.HealthDown _ ->
                actual.server(command.server()).filter(ServerState::serving).isPresent();
            default -> true;
        };
    }

    private void report(RuntimeApiCommand command, Optional<BackendId> backend, Plan plan) {
        String why = backend.map(id -> plan.services().get(id.service())).stream()
                .flatMap(service -> service.servers().stream())
                .filter(server -> backend.equals(Optional.of(server.backend().id())))
                .map(server -> " (" + PlanEvidence.of(server) + ")")
                .findFirst()
                .orElse("");
        String line = "Outrider would have " + describe(command) + why;
        events.emit(command.server()
                .in(Event.info("haproxy_change_withheld"), backend)
                .reason(line));
    }

    private String describe(RuntimeApiCommand command) {
        return switch (command) {
            case RuntimeApiCommand.HealthDown _ ->
                isEjection(command.server()) ? "ejected " + command.server() : "taken " + command.server() + " out";
            case RuntimeApiCommand.HealthUp _ -> "brought " + command.server() + " back";
            case RuntimeApiCommand.SetWeight set -> "given " + command.server() + " the weight " + set.weight();
            case RuntimeApiCommand.AddServer _ -> "added " + command.server();
            default -> "sent '" + command.line() + "'";
        };
    }

    private boolean isEjection(ServerRef server) {
        return changes.forFault(server.toString())
                .filter(change -> change.action() == WithheldChange.WithheldAction.EJECT)
                .isPresent();
    }

    /** Returns the note for the status. */
    public Cause note() {
        return Cause.of(
                        CauseKind.OBSERVING,
                        "",
                        "Outrider only observes HAProxy",
                        "'outrider observed' reports the benefits and risks of the changes it would have made",
                        "To let it apply changes, start it without --observe and haproxy.observe.")
                .as(Condition.WELL);
    }
}
