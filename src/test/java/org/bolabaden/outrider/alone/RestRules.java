package org.bolabaden.outrider.alone;

import java.util.Optional;
import java.util.function.Predicate;

/** Judges the rests under {@code leastconn}. */
final class RestRules {
    private static final double TIME_TO_END = 1.5;

    private RestRules() {}

    static Optional<String> withSlowstart(History history) {
        return first(history, _ -> history.backend.hasOption("default-server slowstart"));
    }

    /** A server rests that was never slow or broken. One at its rate limit does fail requests. */
    static Optional<String> ofHealthyServer(History history) {
        return first(
                history,
                rest -> history.wasHealthy(rest.server(), 0, rest.at())
                        && !history.story.traffic().limit().exists()
                        && !history.round.paused(rest.at() - 35, rest.at()));
    }

    static Optional<String> withoutTwoOthers(History history) {
        return first(history, rest -> {
            double from = rest.at() - TIME_TO_END;
            return !history.round.paused(from, rest.at())
                    && history.throughout(from, rest.at(), sample -> sample.running() && serving(history, sample) < 3);
        });
    }

    private static long serving(History history, History.Sample sample) {
        return history.backend
                .eachServer()
                .filter(server -> sample.ours().get(server).serves() && !history.backend.isBackup(server))
                .count();
    }

    /** An operator's {@code health stopping} looks like a rest. */
    private static Optional<String> first(History history, Predicate<History.Rest> wrong) {
        return history.rests.stream()
                .filter(rest -> history.commands(0, rest.at())
                        .noneMatch(command -> command.server() == rest.server() && command.sets("health stopping")))
                .filter(wrong)
                .findFirst()
                .map(rest -> "s%d rests at %.1f s".formatted(rest.server(), rest.at()));
    }
}
