package org.bolabaden.outrider.alone;

import java.util.List;
import java.util.Optional;

/**
 * Compares what the same requests got from both HAProxies, by a sign test. If Outrider does no harm, a request that went badly at only one
 * of them is at most as likely to have done so at ours. By Hoeffding's bound, chance then gives ours a lead of {@code 4.5 * sqrt(n)} among
 * n such requests less than once in 20,000 comparisons.
 *
 * <p>Requests near a reload, or near a change of state in HAProxy alone, do not count. They are not independent: all of them fare better at
 * the HAProxy whose check happens to come first.
 */
final class ClientRules {
    private static final double DEVIATIONS = 4.5;

    private ClientRules() {}

    static Optional<String> worse(History history, Outcome bad) {
        List<History.Request> differing = history.requests.stream()
                .filter(request ->
                        (request.ours().compareTo(bad) >= 0) != (request.alone().compareTo(bad) >= 0))
                .filter(request -> isSteady(history, request.at()))
                .filter(request -> history.backend
                        .eachServer()
                        .noneMatch(
                                server -> Allowed.DOUBTFUL_OUTAGE_NEEDS_A_RISE.applies(history, server, request.at())))
                .filter(request -> history.backend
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
        // Beside an observer, only the phases of the two HAProxies' own checks make their states differ.
        boolean byChance = history.round.scenario.mode() == Scenario.Mode.OBSERVE
                && history.samples(at - phase, at + phase)
                        .anyMatch(sample -> !sample.ours().equals(sample.alone()));
        return !byChance
                && !history.round.reloaded(at - phase, at)
                && history.samples(at - phase, at + phase)
                                .map(History.Sample::alone)
                                .distinct()
                                .count()
                        == 1;
    }
}
