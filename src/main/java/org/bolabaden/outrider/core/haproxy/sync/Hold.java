package org.bolabaden.outrider.core.haproxy.sync;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.haproxy.desired.DesiredState;
import org.bolabaden.outrider.core.haproxy.desired.HealthCheckTypeDetector;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.core.plan.ServerPlan.Admin;
import org.bolabaden.outrider.core.plan.ServerStateChangeOptions.Order;

/**
 * How a server is kept out in a way that ends with Outrider, even after {@code kill -9}. Immutable.
 *
 * <p>Maintenance and a paused check last until a command ends them. {@code health down} does not: it sets the count of
 * passed checks to zero, and HAProxy's running check brings the server back after {@code rise} passes. So the command
 * is repeated about four times a second, which is sooner than two checks can pass.
 *
 * <p>That cannot hold a server with {@code rise 1}, or one that tracks another. In an ordinary pool such a server then
 * gets at most the sessions that HAProxy alone would give it. Beside a primary it must get none, so it is drained for
 * as long as HAProxy has it up, or is in maintenance for as long as it may call itself a primary.
 *
 * @param renewed whether {@code health down} is repeated
 * @param besidePrimary whether the server is watched, because it must get no session
 * @param undo ends what no check would: such a drain, a weight of 0, or the hold of a server without a check. An orderly
 *     stop sends it, and the {@link UndoOnExitCommands} do after a kill
 */
record Hold(boolean renewed, boolean besidePrimary, List<RuntimeApiCommand> undo) {
    static final Hold NONE = new Hold(false, false, List.of());

    /** Returns the record of a planned server after the plan's commands have been sent. */
    static ServerRecord settled(ServerRecord record, ServerView view, ServerView.Planned planned) {
        DesiredState.Server server = planned.server();
        boolean handWritten = planned.pool().handWritten();
        ServerRecord next = view.state()
                .filter(_ -> handWritten)
                .map(now -> ofHandWritten(record, view, planned, now))
                .orElse(record);
        return server.isHeld() && (!handWritten || server.admin() == Admin.DRAIN || view.isRendered())
                ? undoneBy(next, new RuntimeApiCommand.SetState(view.ref(), Admin.READY))
                : next;
    }

    private static ServerRecord ofHandWritten(
            ServerRecord record, ServerView view, ServerView.Planned planned, ServerState now) {
        // An operator has ended the hold, or a further one would only make the count of its rise begin later.
        boolean ends = !planned.pool().singlePrimary()
                && (record.standing().isBroughtBack()
                        || (view.row().filter(HealthCheckTypeDetector::failed).isPresent()
                                && HandWrittenBackendCommandPlanner.returnsByHaproxy(
                                        planned.server(), now, view.reading().checks()::onlyConnect)));
        ServerRecord next = holding(ends ? down(record, false) : record, view, planned, now);
        if (!view.isRendered() && next.override().down() && !now.checkEnabled()) {
            next = undoneBy(next, new RuntimeApiCommand.HealthUp(now.ref()));
        }
        if (!view.isRendered() && next.override().weight().equals(Optional.of(0)) && now.weight() == 0) {
            next = undoneBy(next, new RuntimeApiCommand.SetFullWeight(now.ref(), true));
        }
        return next;
    }

    private static ServerRecord holding(
            ServerRecord record, ServerView view, ServerView.Planned planned, ServerState now) {
        DesiredState.Server server = planned.server();
        OutriderServerOverride ours = record.override();
        boolean singlePrimary = planned.pool().singlePrimary();
        boolean out = server.admin() == Admin.MAINT;
        if (server.ready()) {
            // No check will end this hold when the operator's drain ends, so it stays on record.
            boolean drained =
                    ours.down() && now.admin() == Admin.DRAIN && now.operational() == 0 && !now.checkEnabled();
            // A dead last server is left to HAProxy's check. In an output, ours may still bring it back.
            boolean deadLast = view.isRendered() && server.is(Order.SERVE_AS_IF_UP) && now.checkedDown();
            return down(record, !singlePrimary && (drained || deadLast));
        }
        if (out && singlePrimary && ours.admin() == Admin.DRAIN) {
            return undoneBy(record, new RuntimeApiCommand.SetState(now.ref(), Admin.READY));
        }
        if (out
                && singlePrimary
                && ours.admin() == Admin.MAINT
                && (server.is(Order.FENCE_RIVAL) || server.is(Order.HOLD_ALL))
                && !now.disabledInFile()
                && !view.isRendered()) {
            return record.with(new Hold(false, false, HandWrittenBackendCommandPlanner.comeIn(now.ref())));
        }
        if (server.options().leftToHaproxy() && now.checkEnabled()) {
            return down(record, false);
        }
        return ours.down()
                ? record.with(new Hold(out && (now.checkEnabled() || now.agentEnabled()), singlePrimary, List.of()))
                : record;
    }

    private static ServerRecord down(ServerRecord record, boolean down) {
        return record.with(record.override().withDown(down));
    }

    private static ServerRecord undoneBy(ServerRecord record, RuntimeApiCommand command) {
        Hold hold = record.hold();
        return record.with(new Hold(
                hold.renewed,
                hold.besidePrimary,
                Stream.concat(hold.undo.stream(), Stream.of(command)).toList()));
    }

    /**
     * Returns the command that would end the hold which this one begins, where no check would. A pool with a primary is
     * left out, because a failover must not wait.
     */
    static Optional<RuntimeApiCommand> undoOf(RuntimeApiCommand command, ServerView view) {
        boolean usersPool = !view.isRendered()
                && view.planned()
                        .filter(planned ->
                                planned.pool().handWritten() && !planned.pool().singlePrimary())
                        .isPresent();
        return view.state().filter(_ -> usersPool).map(now -> switch (command) {
            case RuntimeApiCommand.HealthDown _ when !now.checkEnabled() -> new RuntimeApiCommand.HealthUp(now.ref());
            case RuntimeApiCommand.SetWeight set
            when set.weight().value() == 0 -> new RuntimeApiCommand.SetFullWeight(now.ref(), true);
            case RuntimeApiCommand.SetFullWeight set
            when !set.full() -> new RuntimeApiCommand.SetFullWeight(now.ref(), true);
            default -> null;
        });
    }
}
