package org.bolabaden.outrider.core.report.overview;

import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.health.drain.Drain;
import org.bolabaden.outrider.core.health.drain.Drains;
import org.bolabaden.outrider.core.health.drain.FailedRelease;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;

/** Words the outage of a site that a failed release has closed. Pure. */
public final class FailedReleaseDiagnostics {

    private FailedReleaseDiagnostics() {}

    /** Returns one cause for each redeploy that has closed sites. */
    public static List<Cause> of(Drains drains) {
        return drains.all().stream()
                .filter(FailedRelease::closes)
                .collect(Collectors.groupingBy(
                        drain -> release(drain).name() + " on " + drain.by(), TreeMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .map(closed -> cause(closed.getKey(), closed.getValue()))
                .toList();
    }

    private static FailedRelease release(Drain drain) {
        return drain.purpose().failedRelease().orElseThrow();
    }

    private static Cause cause(String subject, List<Drain> closed) {
        Drain first = closed.getFirst();
        List<String> sites =
                closed.stream().map(drain -> drain.target().toString()).toList();
        return Cause.ofOutage(
                        CauseKind.RELEASE,
                        subject,
                        "the release of " + subject + " has failed",
                        "",
                        "On " + first.by()
                                + ", undo your change and run 'docker compose up -d'. The site opens when its container serves.",
                        sites)
                .began(first.since())
                .effect("clients get the maintenance page")
                .why(release(first).fault());
    }

    /** Returns the test that leaves out what a failed release among these causes explains. */
    static Predicate<Cause> unexplainedBy(List<Cause> noted) {
        Set<String> closed = noted.stream()
                .filter(cause -> cause.kind() == CauseKind.RELEASE)
                .flatMap(cause -> cause.down().stream())
                .collect(Collectors.toSet());
        return cause -> !SiteHealthVerdict.OF_AN_UPDATE.contains(cause.kind())
                || cause.down().isEmpty()
                || !closed.containsAll(cause.down());
    }
}
