package org.bolabaden.outrider.alone;

import java.util.List;
import java.util.Optional;

/**
 * Compares what the same requests got from both HAProxies, by a sign test. If Outrider does no harm, a request that
 * went badly at only one of them is at most as likely to have done so at ours. By Hoeffding's bound, chance then gives
 * ours a lead of {@code 4.5 * sqrt(n)} among n such requests less than once in 20,000 comparisons.
 *
 * <p>Requests near a reload, or near a change of state in HAProxy alone, do not count. They are not independent: all of
 * them fare better at the HAProxy whose check happens to come first. Nor are a user's requests independent while a
 * cookie or a stick table keeps the user at a server, so {@link SessionRules} judges those backends.
 */
final class ClientRules {
    private static final double DEVIATIONS = 4.5;

    private ClientRules() {}

    static Optional<String> worse(History history, Outcome bad) {
        if (history.backend.affinity().remembers()) {
            return Optional.empty();
        }
        List<History.Request> differing = history.requests.stream()
                .filter(request ->
                        (request.ours().compareTo(bad) >= 0) != (request.alone().compareTo(bad) >= 0))
                .filter(request -> isSteady(history, request.at()))
                // All requests that wait through a stall time out together, or none does.
                .filter(request -> !history.round.paused(request.at() - 1, request.doneAt()))
                .filter(request -> history.backend
                        .eachServer()
                        .noneMatch(
                                server -> Allowed.DOUBTFUL_OUTAGE_NEEDS_A_RISE.applies(history, server, request.at())))
                .filter(request -> history.story.traffic().limit().exists()
                        || history.backend
                                .eachServer()
                                .noneMatch(server -> history.wasHealthy(server, request.at(), request.at())
                                        && Allowed.TRIAL_AFTER_ERRORS.applies(history, server, request.at())))
                .toList();
        long ours = differing.stream()
                .filter(request -> request.ours().compareTo(bad) >= 0)
                .count();
        long alone = differing.size() - ours;
        return differing.stream().anyMatch(request -> request.ours() == bad)
                        && ours - alone > DEVIATIONS * Math.sqrt(differing.size())
                ? Optional.of("%d requests went badly only with Outrider, and %d only without".formatted(ours, alone))
                : Optional.empty();
    }

    private static boolean isSteady(History history, double at) {
        double phase = history.backend.check().phase();
        // Where Outrider only watches, only the phases of the two HAProxies' own checks make their states differ.
        boolean byChance = history.isOnlyWatched()
                && history.samples(at - phase, at + phase)
                        .anyMatch(sample -> !sample.ours().equals(sample.alone()));
        return !byChance
                && history.backend.eachServer().noneMatch(server -> history.ownChecks.mayBeStuck(server, at))
                && !history.round.reloaded(at - phase, at)
                && history.samples(at - phase, at + phase)
                                .map(History.Sample::alone)
                                .distinct()
                                .count()
                        == 1;
    }
}
