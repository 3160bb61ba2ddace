package org.bolabaden.outrider.alone;

import java.util.List;
import java.util.stream.IntStream;

/**
 * The limits of docs/limits.md that cost clients something. Each allows only some responses, and only for as long as
 * the manual says. They fail no run, but {@link Comparison} prints what they have cost.
 */
enum DocumentedHarm {
    /** Allows the responses of a peer that is slow, failing or at its rate limit, until the {@code rise} is over. */
    RISE_AFTER_A_MISSED_RESTART(
            "A server can wait for its `rise` after a restart that HAProxy alone would have noticed only by chance, or missed") {
        @Override
        boolean explains(History history, History.Request request) {
            double at = request.at();
            return history.backend
                    .eachServer()
                    .filter(server -> history.wasHealthy(server, at, at))
                    .filter(server -> history.behaviours(
                                    server, at - history.backend.check().longestRise(), at)
                            .anyMatch(Behaviour::failsClients))
                    .filter(server -> history.samples(at - 1, at)
                            .anyMatch(sample -> !sample.ours().get(server).up()
                                    && sample.alone().get(server).up()))
                    .anyMatch(server -> request.fromOurs().rateLimited()
                            || history.backend.eachServer().anyMatch(peer -> !history.wasHealthy(peer, at, at)));
        }
    },
    /** Allows only a rate limit's refusals, for ten seconds or a minute from the first one that the shift has caused. */
    REFUSED_SHIFT(
            "A shift of load that the other servers refuse costs some seconds of 4xx or 5xx, or a minute among many 404s") {
        @Override
        boolean explains(History history, History.Request request) {
            // A rate limit goes on refusing until its bucket has filled again.
            List<History.Sample> shift = history.samples(0, request.at()).toList().reversed().stream()
                    .dropWhile(sample -> sample.at() > request.at() - RateLimit.BURST_SECONDS && !isShifted(sample))
                    .takeWhile(DocumentedHarm::isShifted)
                    .toList();
            double seconds = history.story.traffic().missingPercent() >= MANY_MISSING_PERCENT ? 60 : 10;
            return isRefusedOnlyWithUs(request)
                    && !shift.isEmpty()
                    && history.requests(shift.getLast().at(), request.at() - seconds)
                            .noneMatch(DocumentedHarm::isRefusedOnlyWithUs);
        }
    };

    private static final int MANY_MISSING_PERCENT = 15;

    final String documented;

    DocumentedHarm(String documented) {
        this.documented = documented;
    }

    /** Whether this limit allows the response of our HAProxy, which is worse than that of HAProxy alone. */
    abstract boolean explains(History history, History.Request request);

    private static boolean isRefusedOnlyWithUs(History.Request request) {
        return request.fromOurs().rateLimited() && !request.fromAlone().rateLimited();
    }

    private static boolean isShifted(History.Sample sample) {
        return IntStream.range(0, sample.ours().size())
                        .filter(sample::bothUse)
                        .mapToDouble(sample::scale)
                        .distinct()
                        .count()
                > 1;
    }
}
