package org.bolabaden.outrider.core.haproxy.sync;

import java.util.Optional;
import java.util.OptionalLong;
import org.bolabaden.outrider.core.haproxy.desired.DesiredState;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.core.plan.ServerPlan.Admin;
import org.bolabaden.outrider.core.plan.ServerStateChangeOptions.Order;

/**
 * The one function that changes a {@link ServerRecord}. Pure.
 *
 * <p>The {@link Standing} changes when a plan is translated. "Unwanted" is a server of a hand-written pool without a
 * primary that the plan wants out, and whose state we have not set. The first row that applies counts.
 *
 * <pre>
 * standing   the reading                                        next       our 'health down'
 * any        a new worker, or the server is not unwanted        Plain
 * any        the operator's maintenance or drain, with a check  KeptOut
 * KeptOut    ready                                              SetReady   withheld
 * SetReady   less than 3 s later                                SetReady   withheld
 * any        down                                               Down       renewed
 * Down       up, sooner than HAProxy's rise could do that       SetUp      withheld
 * SetUp      up                                                 SetUp      withheld
 * any        up                                                 Plain      sent
 * </pre>
 *
 * <p>The other parts change like this:
 *
 * <pre>
 * event       change
 * Restored    the stored override counts; without a file, maintenance is noted as unexplained
 * NewWorker   what was learnt of the last worker is forgotten, and leftovers of ours are adopted ({@link Traces})
 * Read        the override loses what a reload or an operator has undone
 * Translated  a moved server, or an ejected one that was set up, stops all actions ({@link Overrules})
 * Compared    a drain or weight that agrees with the plan is adopted, and the {@link Outage} goes on or ends
 * Checked     a {@link Dispute} with HAProxy's own check opens or ends
 * Sending     'health down' for a server that is up begins an outage
 * Accepted    the override takes the command
 * Settled     the {@link Hold} and its undo follow from the override and the plan
 * Tracks, CameUp, Renewed   tell whether 'health down' can hold the server ({@link OwnCheck})
 * </pre>
 */
final class ServerTransitions {
    private ServerTransitions() {}

    static ServerRecord next(ServerRecord record, ServerEvent event) {
        OwnCheck check = record.check();
        return switch (event) {
            case ServerEvent.Restored(var saved, var now) ->
                saved.map(record::with)
                        .orElseGet(() -> record.with(record.traces()
                                .foundInMaintenance(
                                        now.filter(one -> one.admin() == Admin.MAINT && !one.disabledInFile())
                                                .isPresent())));
            case ServerEvent.NewWorker worker ->
                Traces.adopt(record, worker)
                        .with(new Standing.Plain())
                        .with(record.overrules().inNewWorker())
                        .with(check.inNewWorker());
            case ServerEvent.Read(var now) ->
                record.with(now.map(record.override()::stillIn).orElse(OutriderServerOverride.NONE));
            case ServerEvent.Translated(var view) ->
                translated(record.with(record.overrules().at(view.nanos())), view);
            case ServerEvent.Compared compared -> compared(record, compared);
            case ServerEvent.Unlisted(var owner) ->
                record.with(record.override().withOwner(owner.toString()));
            case ServerEvent.Checked(var view) ->
                record.with(check.with(check.dispute().after(view)));
            case ServerEvent.Sending(var command, var view) -> sending(record, command, view);
            case ServerEvent.Accepted(var command, long nanos) ->
                record.with(record.override().after(command))
                        .with(
                                command instanceof RuntimeApiCommand.HealthUp
                                        ? check.with(check.dispute().overruled(nanos))
                                        : check);
            case ServerEvent.Tracks _ -> record.with(check.tracking());
            case ServerEvent.Settled(var view) -> settled(record.with(Hold.NONE), view);
            case ServerEvent.CameUp(long renewedAt, long nanos) -> record.with(check.foundUp(renewedAt, nanos));
            case ServerEvent.Renewed(long nanos) ->
                record.with(check.renewed(record.hold().renewed(), nanos));
        };
    }

    private static ServerRecord translated(ServerRecord record, ServerView view) {
        ServerRecord next = view.planned()
                .filter(planned ->
                        planned.pool().handWritten() && !planned.pool().singlePrimary() && !view.isRendered())
                .flatMap(planned -> view.state().map(now -> inUsersPool(record, view, planned.server(), now)))
                .orElseGet(() -> record.with(new Standing.Plain()));
        return next.standing() instanceof Standing.Plain
                ? next.with(next.check().markedDown(OptionalLong.empty()))
                : next;
    }

    private static ServerRecord inUsersPool(
            ServerRecord record, ServerView view, DesiredState.Server server, ServerState now) {
        Overrules overrules =
                record.overrules().following(server, now, view.reading().files().ofUser());
        if (server.ready() || record.override().admin() != Admin.READY) {
            return record.with(overrules).with(new Standing.Plain());
        }
        Standing next = record.standing().whileUnwanted(now, record.check().mayHaveRisen(view, now), view.nanos());
        boolean readmitted = record.standing() instanceof Standing.Down
                && next instanceof Standing.SetUp
                && server.is(Order.RESERVE);
        return record.with(next).with(readmitted ? overrules.readmitted(view.nanos()) : overrules);
    }

    private static ServerRecord compared(ServerRecord record, ServerEvent.Compared event) {
        ServerView view = event.view();
        ServerRecord next = event.isOurReplica()
                ? record.with(record.override().withAdmin(Admin.MAINT))
                        .with(record.traces().foundInMaintenance(false))
                : record;
        Optional<ServerView.Planned> handWritten =
                view.planned().filter(planned -> planned.pool().handWritten());
        if (handWritten.isPresent() && view.state().isPresent()) {
            next = next.with(next.override()
                    .agreeingWith(handWritten.get().server(), view.state().get()));
        }
        // No renewal comes before a check that brings a server back by one pass.
        if (handWritten.filter(planned -> planned.pool().singlePrimary()).isPresent()
                && view.row().filter(row -> row.rise() == 1).isPresent()) {
            next = next.with(next.check().tooQuick());
        }
        return next.with(next.outage().flatMap(outage -> outage.after(view)));
    }

    private static ServerRecord sending(ServerRecord record, RuntimeApiCommand command, ServerView view) {
        return switch (command) {
            case RuntimeApiCommand.HealthDown _ ->
                record.with(record.check().markedDown(OptionalLong.of(view.nanos())))
                        .with(view.state()
                                .filter(now -> now.operational() != 0)
                                .map(_ -> Outage.marking(record.outage(), view))
                                .or(record::outage));
            case RuntimeApiCommand.SetAddress _, RuntimeApiCommand.AddServer _ ->
                record.with(record.overrules().movedByUs());
            default -> record;
        };
    }

    private static ServerRecord settled(ServerRecord record, ServerView view) {
        return Traces.remember(
                view.planned()
                        .map(planned -> Hold.settled(record, view, planned))
                        .orElse(record),
                view.state());
    }
}
