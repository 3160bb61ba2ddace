package org.bolabaden.outrider.alone;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
        return lead(
                differing(history, bad).stream()
                        .filter(request -> harmOf(history, request).isEmpty())
                        .toList(),
                bad);
    }

    /** Describes how clients have fared worse, if only a {@link DocumentedHarm} keeps that from being a finding. */
    static Optional<String> documentedHarm(History history) {
        return Stream.of(Outcome.FAILED, Outcome.SLOW)
                .filter(bad -> worse(history, bad).isEmpty())
                .flatMap(bad -> {
                    List<History.Request> differing = differing(history, bad);
                    Map<DocumentedHarm, Long> harms = differing.stream()
                            .flatMap(request -> harmOf(history, request).stream())
                            .collect(Collectors.groupingBy(harm -> harm, TreeMap::new, Collectors.counting()));
                    return lead(differing, bad).map(lead -> lead + ": " + harms).stream();
                })
                .findFirst();
    }

    private static Optional<DocumentedHarm> harmOf(History history, History.Request request) {
        return Stream.of(DocumentedHarm.values())
                .filter(harm -> request.ours().compareTo(request.alone()) > 0 && harm.explains(history, request))
                .findFirst();
    }

    private static List<History.Request> differing(History history, Outcome bad) {
        if (history.backend.affinity().remembers()) {
            return List.of();
        }
        return history.requests.stream()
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
    }

    private static Optional<String> lead(List<History.Request> differing, Outcome bad) {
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
