package org.bolabaden.outrider.damage;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** What one client got since a change, and what its node said meanwhile. Times are those of the nano clock. */
record Timeline(String node, String service, List<Sample<String>> attempts, List<Sample<Said>> overviews) {
    // One attempt may take the client's whole timeout.
    private static final long NEAR = Sampler.TIMEOUT.plusSeconds(1).toNanos();

    List<Sample<String>> failures() {
        return attempts.stream()
                .filter(attempt -> !attempt.value().equals(Client.SERVED))
                .toList();
    }

    boolean failsAt(long time) {
        return failures().stream().anyMatch(failure -> failure.answered() <= time && failure.answered() > time - NEAR);
    }

    /** Returns the overviews since that time before and after which the client failed. */
    Stream<Sample<Said>> amidFailures(long since) {
        return overviews.stream()
                .filter(overview -> overview.asked() >= since && failsAt(overview.asked()))
                .filter(overview -> failsAt(overview.answered() + NEAR));
    }

    /** Returns the overviews around which the client was served: for that long before, and in its next attempts. */
    Stream<Sample<Said>> amidSuccesses(Duration before) {
        List<Sample<String>> failures = failures();
        return overviews.stream()
                .filter(overview -> attempts.stream()
                                .filter(next -> next.asked() > overview.answered())
                                .count()
                        > 1)
                .filter(overview -> failures.stream()
                        .noneMatch(failure -> failure.answered() > overview.asked() - before.toNanos()
                                && failure.asked() < overview.answered() + NEAR));
    }

    Said lastOverview() {
        return overviews.isEmpty() ? Said.NOTHING : overviews.getLast().value();
    }

    @Override
    public String toString() {
        List<Sample<String>> failures = failures();
        return "%s at %s failed %d of %d%s"
                .formatted(
                        service,
                        node,
                        failures.size(),
                        attempts.size(),
                        failures.isEmpty() ? "" : " (" + failures.getLast().value() + ")");
    }
}
