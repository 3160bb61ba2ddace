package org.bolabaden.outrider.alone;

import java.util.Optional;
import java.util.function.Predicate;

/** Judges whether what an operator or an agent has said about a server keeps its effect. */
final class OperatorRules {
    private OperatorRules() {}

    static Optional<String> stateOverruled(History history) {
        return history.first((sample, server) -> {
            ServerRow alone = sample.alone().get(server);
            return (alone.maintenance() || alone.drain() || alone.weight() == 0)
                    && sample.ours().get(server).serves()
                    && !history.agentMayDiffer(server, sample.at());
        });
    }

    /** A server is in that HAProxy alone holds down for another reason than its health check. */
    static Optional<String> downOverruled(History history) {
        DrawnCheck check = history.backend.check();
        return history.first((sample, server) -> {
            double at = sample.at();
            Predicate<History.Sample> onlyWithUs = one ->
                    one.ours().get(server).serves() && !one.alone().get(server).up();
            return onlyWithUs.test(sample)
                    && (skipsItsRise(history, server, at)
                            || (history.throughout(at - check.phase() - 1, at, onlyWithUs)
                                    && isHeldDown(history, sample, server)));
        });
    }

    private static boolean skipsItsRise(History history, int server, double at) {
        double since = at - history.backend.check().shortestRise() + 1;
        return history.commands(since, at)
                        .filter(command -> command.server() == server)
                        .reduce((earlier, later) -> later)
                        .filter(command -> command.sets("health down"))
                        .isPresent()
                && !history.round.reloaded(since, at);
    }

    private static boolean isHeldDown(History history, History.Sample sample, int server) {
        double at = sample.at();
        double phase = history.backend.check().phase() + 1;
        return !history.ownChecks.mayBeStuck(server, at)
                && !Allowed.DOWN_IS_SAID_TWICE.applies(history, server, at)
                && !history.agentMayDiffer(server, at)
                && !history.round.paused(at - phase, at)
                && (history.samples(at - phase, at)
                                .noneMatch(one -> one.alone().get(server).checked())
                        || !history.ownChecks.mayHaveFallen(server, at - phase, at));
    }

    /** A server whose pages work is out although the operator has disabled its health check while it was up. */
    static Optional<String> disabledCheckOverruled(History history) {
        return history.first((sample, server) -> {
            double from = sample.at() - StateRules.SLACK;
            Predicate<History.Sample> outOnlyWithUs = one -> one.running()
                    && !one.alone().get(server).checked()
                    && one.alone().get(server).serves()
                    && !one.ours().get(server).serves();
            return outOnlyWithUs.test(sample)
                    && history.backend.check().form() != CheckForm.NONE
                    && history.throughout(from, sample.at(), outOnlyWithUs)
                    && history.behaviours(server, from, sample.at()).noneMatch(Behaviour::failsClients)
                    && !history.round.paused(from, sample.at())
                    && !history.ownChecks.mayBeStuck(server, sample.at())
                    && !Allowed.staysOut(history, server, sample.at());
        });
    }
}
