package org.bolabaden.outrider.core.haproxy.sync;

import java.util.Optional;
import java.util.OptionalInt;
import org.bolabaden.outrider.core.haproxy.desired.RecognizableWeightScaler;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.core.plan.ServerPlan.Admin;

/**
 * What lets Outrider recognise its changes in a worker that it has not watched: those of a killed process, and those
 * that a {@code server-state-file} has brought back. The stored record may be lost, or newer than they are. Immutable.
 *
 * @param lowered whether the server has ever had a weight of ours other than the mark
 * @param held whether we have ever held it down
 * @param operatorsWeight the weight that an operator or an agent has given it
 * @param foundInMaintenance true if it was in maintenance at a start without a record
 */
record Traces(boolean lowered, boolean held, OptionalInt operatorsWeight, boolean foundInMaintenance) {
    static final Traces NONE = new Traces(false, false, OptionalInt.empty(), false);

    Traces foundInMaintenance(boolean found) {
        return new Traces(lowered, held, operatorsWeight, found);
    }

    private Traces with(boolean everLowered, boolean everHeld, OptionalInt operators) {
        return new Traces(everLowered, everHeld, operators, foundInMaintenance);
    }

    /** Remembers the changes that HAProxy has now, since a state file may save them. */
    static ServerRecord remember(ServerRecord record, Optional<ServerState> state) {
        Traces last = record.traces();
        boolean changed = record.isChangedInUsersBackend();
        return record.with(state.map(now -> last.with(
                        last.lowered || (changed && hasOtherWeight(now) && record.hasOurWeight(now)),
                        last.held || (changed && record.override().down()),
                        record.hasForeignWeight(now) ? OptionalInt.of(now.weight()) : OptionalInt.empty()))
                .orElseGet(() -> last.with(false, false, OptionalInt.empty())));
    }

    /**
     * Records as ours what a worker's first reading shows of our changes. In a weighted pool every weight is ours, unless
     * it is round, was the operator's before, or belongs to a server to which we have given nothing but the mark.
     */
    static ServerRecord adopt(ServerRecord record, ServerEvent.NewWorker worker) {
        Traces last = record.traces();
        Optional<Integer> weight = worker.now()
                .filter(now -> worker.inWeightedPool() && hasOtherWeight(now))
                .map(ServerState::weight)
                .filter(found -> !RecognizableWeightScaler.isRound(found)
                        && !last.operatorsWeight.equals(OptionalInt.of(found))
                        && (last.lowered || !hadTheMark(record)));
        // HAProxy may have ended a killed process's holds after a state file had saved them.
        boolean everHeld = last.held
                || (record.isChangedInUsersBackend() && record.override().down());
        boolean heldAgain = everHeld
                && worker.before().filter(before -> before.operational() != 0).isPresent()
                && worker.now().filter(Traces::isDownWithoutCheck).isPresent();
        OutriderServerOverride ours = record.override();
        return record.with(ours.withWeight(weight.or(ours::weight)).withDown(ours.down() || heldAgain))
                .with(last.with(last.lowered || weight.isPresent(), everHeld, last.operatorsWeight));
    }

    static boolean hadTheMark(ServerRecord record) {
        return record.override()
                .weight()
                .filter(RecognizableWeightScaler::isMark)
                .isPresent();
    }

    private static boolean hasOtherWeight(ServerState server) {
        return server.weight() != server.initialWeight() && !RecognizableWeightScaler.isMarked(server);
    }

    /** No health check would end such a hold. The operator may have drained the server too. */
    private static boolean isDownWithoutCheck(ServerState now) {
        return now.markedDown()
                || (now.admin() == Admin.DRAIN && now.operational() == 0 && !now.checkEnabled() && !now.agentEnabled());
    }
}
