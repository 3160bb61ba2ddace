package org.bolabaden.outrider.alone;

import java.util.Optional;

/** Judges which servers are in. */
final class StateRules {
    /** The time that Outrider gets to notice a change and to tell HAProxy. */
    static final double SLACK = 6;

    private StateRules() {}

    /** A crash counts for the round's first backend. */
    static Optional<String> crash(History history) {
        return history.round.crashedAt.stream()
                .filter(at -> history.isFirstOfRound())
                .mapToObj("HAProxy was dead at %.1f s"::formatted)
                .findFirst();
    }

    /** Where Outrider may only watch, a server is out that HAProxy's own checks cannot have taken out. */
    static Optional<String> takenOutByWatcher(History history) {
        return history.first((sample, server) -> history.isOnlyWatched()
                && sample.alone().get(server).serves()
                && !sample.ours().get(server).serves()
                && !history.agentMayDiffer(server, sample.at())
                && !history.ownChecks.mayBeOut(server, sample.at(), sample.at()));
    }

    /**
     * A server whose pages work is out before {@code fall} checks can have failed. After a reload or maintenance, one
     * check is enough.
     */
    static Optional<String> outBeforeFall(History history) {
        DrawnCheck check = history.backend.check();
        return history.first((sample, server) -> {
            double earliest = sample.at() - check.shortestFall() + 0.5;
            double before = earliest - check.longestRise() - SLACK;
            return isOutOnlyWithUs(history, sample, server)
                    && history.behaviour(server, sample.at()) == Behaviour.FAILS_CHECKS
                    && history.wasHealthy(server, before, earliest)
                    && history.behaviours(server, earliest, sample.at()).noneMatch(Behaviour::failsClients)
                    && isUndisturbed(history, server, before, sample.at())
                    && !history.round.paused(earliest - check.phase(), sample.at())
                    && !Allowed.UNWRITTEN_FALL.applies(history, server, sample.at());
        });
    }

    /**
     * A server that was down in both HAProxies while its check failed is in before {@code rise} checks can have passed.
     */
    static Optional<String> inBeforeRise(History history) {
        DrawnCheck check = history.backend.check();
        return history.first((sample, server) -> sample.ours().get(server).serves()
                && !sample.alone().get(server).up()
                && history.samples(sample.at() - check.shortestRise() + 0.5, sample.at())
                        .anyMatch(earlier -> !earlier.ours().get(server).up()
                                && !earlier.alone().get(server).up()
                                && history.behaviours(server, earlier.at() - check.longestFall(), earlier.at())
                                        .allMatch(check.form()::fails)
                                // A server that is stopping needs no rise.
                                && !history.mayOnlyBeStopping(server, earlier.at())
                                && isUndisturbed(history, server, earlier.at(), sample.at()))
                && !history.agentMayDiffer(server, sample.at())
                && !Allowed.LAST_SERVER_SKIPS_ITS_RISE.applies(history, server, sample.at()));
    }

    /** After a reload with a state file, a server that was down may have to rise anew. */
    static Optional<String> healthyButOut(History history) {
        double needed = history.backend.check().longestRise() + SLACK;
        return history.first((sample, server) -> isOutOnlyWithUs(history, sample, server)
                && history.behaviours(server, sample.at() - needed, sample.at())
                        .allMatch(one -> one == Behaviour.HEALTHY || one == Behaviour.SLOW)
                && !history.round.paused(sample.at() - needed, sample.at())
                && !history.round.reloaded(sample.at() - needed + SLACK, sample.at())
                && history.samples(sample.at() - needed, sample.at())
                        .allMatch(earlier -> earlier.running() == sample.running())
                && history.throughout(
                        sample.at() - history.backend.check().phase(),
                        sample.at(),
                        earlier -> isOutOnlyWithUs(history, earlier, server)));
    }

    /** The two HAProxies do not come to the same states and weights in that time. */
    static Optional<String> neverSame(History history, double from, double to) {
        if (history.samples(from, to)
                        .filter(sample -> isSame(history, sample))
                        .limit(5)
                        .count()
                == 5) {
            return Optional.empty();
        }
        return Optional.of(history.samples(from, to)
                .reduce((earlier, later) -> later)
                .map(Object::toString)
                .orElse("no sample"));
    }

    private static boolean isSame(History history, History.Sample sample) {
        return sample.alone().stream()
                        .allMatch(row -> row.up()
                                || row.maintenance()
                                || history.backend.check().form() == CheckForm.NONE)
                && history.backend
                        .eachServer()
                        .allMatch(server ->
                                sample.ours().get(server).equals(sample.alone().get(server))
                                        || Allowed.staysOut(history, server, sample.at())
                                        || Allowed.SMALL_WEIGHT_IS_MISTAKEN.applies(history, server, sample.at()));
    }

    private static boolean isOutOnlyWithUs(History history, History.Sample sample, int server) {
        return sample.alone().get(server).serves()
                && !sample.ours().get(server).serves()
                && !history.agentMayDiffer(server, sample.at())
                && !history.ownChecks.mayBeStuck(server, sample.at())
                && !Allowed.staysOut(history, server, sample.at());
    }

    private static boolean isUndisturbed(History history, int server, double from, double to) {
        return !history.round.reloaded(from, to)
                && history.commands(from, to).noneMatch(command -> command.server() == server);
    }
}
