package org.bolabaden.outrider.damage;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * The rules, applied to what was seen between a change and now.
 *
 * @param damage the change, from which the {@link Limit}s follow
 * @param unasked the clients whose host or port the change has taken out of the set-up; they are not among
 *     {@code clients}
 * @param mayBeBlind true if the set-up gives Outrider no socket or API, so that "not verified" excuses a silent phone
 */
record Judgement(
        Bounds bounds,
        String damage,
        long began,
        long now,
        List<Timeline> clients,
        List<Timeline> unasked,
        Optional<Sample<String>> alert,
        boolean mayBeBlind) {
    // Long enough for an overview after the bound to have a failed attempt on each side.
    private static final Duration BEYOND = Sampler.TIMEOUT.plusSeconds(2);

    /** How long after a change the overview may be wrong, and the phone silent. */
    record Bounds(Duration overview, Duration message) {
        static final Bounds PROMISED = new Bounds(Duration.ofSeconds(15), Duration.ofSeconds(45));
    }

    enum Effect {
        SERVED,
        FAILED_BRIEFLY,
        FAILED,
        FAILED_UNSEEN,
        NO_LONGER_ASKED_FOR
    }

    enum Rule {
        CALLED_WELL,
        PHONE_SILENT,
        CALLED_DOWN,
        NOT_RECOVERED
    }

    record Violation(Rule rule, String facts) {
        @Override
        public String toString() {
            return rule + ": " + facts;
        }
    }

    boolean isDecided() {
        return clients.stream().allMatch(client -> isPast(overviewBound(client).plus(BEYOND)))
                && isPast(bounds.overview().plus(BEYOND))
                && (alert.isPresent() || visiblyFailing().isEmpty() || isPast(bounds.message()));
    }

    Effect effect() {
        if (clients.stream().anyMatch(client -> client.failsAt(now))) {
            return visiblyFailing().isEmpty() ? Effect.FAILED_UNSEEN : Effect.FAILED;
        }
        if (unasked.stream().anyMatch(client -> client.failsAt(now))) {
            return Effect.NO_LONGER_ASKED_FOR;
        }
        return clients.stream().allMatch(client -> client.failures().isEmpty()) ? Effect.SERVED : Effect.FAILED_BRIEFLY;
    }

    List<Violation> violations() {
        List<Violation> found = new ArrayList<>();
        for (Timeline client : clients) {
            last(
                            Rule.CALLED_WELL,
                            client,
                            client.amidFailures(began + overviewBound(client).toNanos()),
                            Said::callsWell)
                    .filter(_ -> !Limit.UNLISTED_SERVER.holds(damage, client))
                    .ifPresent(found::add);
            last(Rule.CALLED_DOWN, client, client.amidSuccesses(bounds.overview()), Said::callsDown)
                    .ifPresent(found::add);
        }
        boolean told = alert.filter(
                        first -> first.asked() - began <= bounds.message().toNanos())
                .isPresent();
        if (isPast(bounds.message()) && !told) {
            visiblyFailing()
                    .ifPresent(client ->
                            found.add(new Violation(Rule.PHONE_SILENT, client + "; it says " + client.lastOverview())));
        }
        return found;
    }

    private Duration overviewBound(Timeline client) {
        return Limit.FROZEN_CONTAINER.holds(damage, client)
                ? Collections.max(List.of(bounds.overview(), Limit.FROZEN_CONTAINER_SHOWN))
                : bounds.overview();
    }

    private Optional<Violation> last(
            Rule rule, Timeline client, Stream<Sample<Said>> overviews, BiPredicate<Said, String> isWrong) {
        return overviews
                .filter(overview -> isWrong.test(overview.value(), client.service()))
                .reduce((_, later) -> later)
                .map(overview -> new Violation(
                        rule, "%s; after %d s it said %s".formatted(client, secondsUntil(overview), overview.value())));
    }

    /** An Outrider that is stopped or frozen sees nothing. */
    private Optional<Timeline> visiblyFailing() {
        return clients.stream()
                .filter(client -> client.failsAt(now))
                .filter(client -> client.overviews().stream()
                        .anyMatch(overview -> !overview.value().isNothing()))
                .filter(client ->
                        !(mayBeUnverified(client) && client.lastOverview().callsUnverified(client.service())))
                .filter(client -> !Limit.UNLISTED_SERVER.holds(damage, client))
                .filter(client -> !(Limit.SERVICE_WITHOUT_BACKEND.holds(damage, client)
                        && client.lastOverview().callsUnmanaged(client.service())))
                .findFirst();
    }

    private boolean mayBeUnverified(Timeline client) {
        return mayBeBlind || Limit.TCP_SERVICE_IN_MODE_HTTP.holds(damage, client);
    }

    long secondsUntil(Sample<?> sample) {
        return Duration.ofNanos(sample.asked() - began).toSeconds();
    }

    private boolean isPast(Duration time) {
        return now - began > time.toNanos();
    }
}
