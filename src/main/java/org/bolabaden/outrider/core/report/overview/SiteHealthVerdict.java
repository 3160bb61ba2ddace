package org.bolabaden.outrider.core.report.overview;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;

/**
 * The judgement of one name. {@link #of} has all the rules for it. Pure.
 *
 * @param cause what has to be said of the name beside the causes that were found for it
 * @param excused whether its outage is the owner's own doing, so that no cause may call it down
 * @param lacking the evidence of a name that seems served, and was not seen to be
 */
record SiteHealthVerdict(
        Condition condition, Optional<Cause> cause, boolean excused, Optional<PathObservation> lacking) {
    // An update explains these. It does not explain a dead proxy or a bad certificate.
    static final Set<CauseKind> OF_AN_UPDATE = Set.of(
            CauseKind.GONE, CauseKind.SERVICE, CauseKind.NODE, CauseKind.NAME, CauseKind.VISIT, CauseKind.FAILING);

    /**
     * Judges a name.
     *
     * @param checked its condition by its checks alone
     * @param found the faults that concern it, the worst first
     */
    static SiteHealthVerdict of(String name, Condition checked, List<Cause> found, SiteHealthEvidence evidence) {
        List<Cause> outages =
                found.stream().filter(cause -> cause.down().contains(name)).toList();
        boolean seemsServed = outages.isEmpty() && (checked == Condition.WELL || checked == Condition.TROUBLE);
        Optional<PathObservation> way =
                Optional.ofNullable(evidence.observations().get(name)).filter(_ -> seemsServed);
        Optional<Cause> seen = way.flatMap(seenNow -> failure(seenNow).map(cause -> cause.marked(seenNow.marks())));
        List<Cause> failures = Stream.concat(outages.stream(), seen.stream()).toList();
        if (evidence.drained().contains(name) && (checked == Condition.DOWN || !failures.isEmpty())) {
            return excused(Optional.empty());
        }
        if (evidence.updating().contains(name)
                && !failures.isEmpty()
                && failures.stream().map(Cause::kind).allMatch(OF_AN_UPDATE::contains)) {
            return excused(Optional.of(updating(name, failures.getFirst())));
        }
        if (!seemsServed || seen.isPresent()) {
            return new SiteHealthVerdict(
                    seen.map(Cause::condition).orElse(outages.isEmpty() ? checked : Condition.DOWN),
                    seen,
                    false,
                    Optional.empty());
        }
        Optional<PathObservation> lacking =
                way.filter(seenNow -> !seenNow.result().passes());
        boolean degraded = checked == Condition.TROUBLE
                || !found.isEmpty()
                || evidence.contradicted().contains(name);
        Condition otherwise = lacking.isPresent() ? Condition.UNKNOWN : Condition.WELL;
        return new SiteHealthVerdict(degraded ? Condition.TROUBLE : otherwise, Optional.empty(), false, lacking);
    }

    private static SiteHealthVerdict excused(Optional<Cause> cause) {
        return new SiteHealthVerdict(Condition.PLANNED, cause, true, Optional.empty());
    }

    private static Optional<Cause> failure(PathObservation observation) {
        String name = observation.name();
        return switch (observation.result()) {
            case FAILED ->
                Optional.of(Cause.ofOutage(
                        CauseKind.VISIT,
                        name,
                        name + " fails through the proxy",
                        observation.account(),
                        observation.remedy(),
                        List.of(name)));
            case PARTLY_FAILED ->
                Optional.of(Cause.ofService(
                        CauseKind.VISIT,
                        name,
                        "some routes or new connections to " + name + " fail",
                        observation.account(),
                        observation.remedy()));
            case ERRORS ->
                Optional.of(Cause.ofService(
                        CauseKind.FAILING,
                        name,
                        "some requests for " + name + " fail",
                        observation.account(),
                        observation.remedy()));
            case UNVERIFIED, PENDING, SPARED, ANSWERED -> Optional.empty();
        };
    }

    /** Keeps the words of the failure, so that the owner who watches a bad update need not wait for them. */
    private static Cause updating(String name, Cause failure) {
        return Cause.ofService(CauseKind.UPDATING, name, name + " is updating", failure.why(), failure.next())
                .as(Condition.PLANNED)
                .marked(failure.marks());
    }
}
