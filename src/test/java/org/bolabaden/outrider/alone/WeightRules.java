package org.bolabaden.outrider.alone;

import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Judges the weights. */
final class WeightRules {
    private static final double TIME_TO_LOWER = 20;
    private static final double TIME_TO_RESTORE = 35;
    private static final double LASTING = 8;
    // A slow server keeps about one request a second, so only one that had more must lose weight.
    private static final double MIN_RATE = 2.5;

    private WeightRules() {}

    /** The operator's weight is the one that HAProxy alone has, where that is not the file's. */
    static Optional<String> operatorOverruled(History history) {
        return history.first((sample, server) -> {
            Predicate<History.Sample> overruled = one ->
                    one.alone().get(server).weight() != one.alone().get(server).fileWeight()
                            && one.alone().get(server).weight()
                                    != one.ours().get(server).weight();
            return overruled.test(sample)
                    && !history.agentMayDiffer(server, sample.at())
                    && !Allowed.SMALL_WEIGHT_IS_MISTAKEN.applies(history, server, sample.at())
                    && history.throughout(sample.at() - 2, sample.at(), overruled);
        });
    }

    /** Outrider has changed a weight that an agent or an SRV record sets, or on which the clients' state depends. */
    static Optional<String> changedAgainstTheFile(History history) {
        DrawnBackend backend = history.backend;
        return history.first((sample, server) ->
                (backend.holdsState() || !backend.weights().isFile()) && weightDiffers(history, sample, server));
    }

    private static boolean weightDiffers(History history, History.Sample sample, int server) {
        return sample.ours().get(server).weight() != sample.alone().get(server).weight()
                && !history.agentMayDiffer(server, sample.at());
    }

    static Optional<String> changedByObserver(History history) {
        return history.first((sample, server) -> history.round.scenario.mode() == Scenario.Mode.OBSERVE
                && (weightDiffers(history, sample, server)
                        || sample.ours().get(server).drain()
                                != sample.alone().get(server).drain()
                        || sample.ours().get(server).maintenance()
                                != sample.alone().get(server).maintenance()));
    }

    /** A healthy server has under a quarter of its share, as in a pool that is half scaled. */
    static Optional<String> healthyButStarved(History history) {
        return history.first((sample, server) -> isBelow(history, sample, server, 0.25)
                && history.wasHealthy(server, sample.at() - TIME_TO_RESTORE, sample.at())
                && !history.round.paused(sample.at() - TIME_TO_RESTORE, sample.at())
                && !Allowed.TRIAL_AFTER_ERRORS.applies(history, server, sample.at())
                && !Allowed.WEIGHTS_OUTLAST_A_KILL.applies(history, server, sample.at())
                && history.backend
                        .eachServer()
                        .noneMatch(any -> Allowed.SMALL_WEIGHT_IS_MISTAKEN.applies(history, any, sample.at()))
                && !Allowed.staysOut(history, server, sample.at())
                && history.throughout(
                        sample.at() - LASTING, sample.at(), earlier -> isBelow(history, earlier, server, 0.25)));
    }

    /** The only bad server of a pool with enough clients has kept most of its weight. */
    static Optional<String> keepsItsLoad(History history, Behaviour bad, Outcome felt) {
        if (!history.backend.canBeWeighted()
                || history.isOnlyWatched()
                || history.round.scenario.theme().file() != Theme.File.PLAIN
                || history.story.traffic().limit().exists()) {
            return Optional.empty();
        }
        return history.first((sample, server) -> {
            double to = sample.at();
            double from = to - TIME_TO_LOWER;
            return history.behaviours(server, from, to).allMatch(bad::equals)
                    && history.throughout(
                            to - LASTING, to, one -> one.bothUse(server) && !isBelow(history, one, server, 0.7))
                    && history.backend
                            .eachServer()
                            .allMatch(other -> other == server || history.wasHealthy(other, from - LASTING, to))
                    && history.throughout(
                            from,
                            to,
                            one -> one.running() && peers(history, one, server).anyMatch(peer -> !isCanary(one, peer)))
                    && Stream.of(felt, Outcome.SERVED)
                            .allMatch(outcome -> history.requests(from, to)
                                            .filter(request -> request.alone() == outcome)
                                            .count()
                                    >= MIN_RATE * TIME_TO_LOWER)
                    && !history.round.paused(from, to)
                    && history.commands(from, to).allMatch(command -> command.sets("state") || command.setsWeight())
                    && !Allowed.OPERATOR_HAS_SET_A_WEIGHT.applies(history, server, to)
                    && !Allowed.SLOW_AFTER_ITS_START.applies(history, server, to)
                    && !Allowed.SLOW_BESIDE_ONE_OTHER.applies(history, server, to)
                    && !Allowed.SLOW_AMONG_LONG_POLLS.applies(history, server, to)
                    && !Allowed.SLOW_AT_THE_START.applies(history, server, to);
        });
    }

    /** The manual promises no weights beside a server with less than half the highest weight. */
    static boolean isCanary(History.Sample sample, int server) {
        return sample.alone().stream()
                .anyMatch(
                        other -> other.weight() > 2 * sample.alone().get(server).weight());
    }

    private static boolean isBelow(History history, History.Sample sample, int server, double share) {
        return sample.bothUse(server)
                && peers(history, sample, server).anyMatch(peer -> sample.scale(server) < share * sample.scale(peer));
    }

    static IntStream peers(History history, History.Sample sample, int server) {
        return history.backend
                .eachServer()
                .filter(other -> other != server
                        && sample.bothUse(other)
                        && history.backend.isBackup(other) == history.backend.isBackup(server));
    }
}
