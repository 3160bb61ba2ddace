package org.bolabaden.outrider.core.report.overview;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.report.overview.PathObservation.Result;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;

/** Words the names that lack the evidence to be called well. That is no alert. Pure. */
record NotYetVerifiedSitesText(List<PathObservation> lacking, OverviewPhrases phrases) {
    private static final int MAX_NAMED = 3;
    private static final int MAX_NOTES = 5;

    List<String> names() {
        return lacking.stream().map(PathObservation::name).toList();
    }

    /** Returns the names whose response is awaited. */
    Set<String> pending() {
        return lacking.stream()
                .filter(observation -> observation.result() == Result.PENDING)
                .map(PathObservation::name)
                .collect(Collectors.toSet());
    }

    String sentence() {
        return notVerified(names()) + (pending().size() == lacking.size() ? " yet" : "");
    }

    private String notVerified(List<String> names) {
        return (names.size() == 1 ? names.getFirst() + " is" : phrases.services(names) + " are") + " not verified";
    }

    /** Returns one note for all names that the same line would verify. */
    List<Cause> notes(Predicate<String> withoutFault) {
        return lacking.stream()
                .filter(observation ->
                        observation.result() == Result.UNVERIFIED && withoutFault.test(observation.name()))
                .collect(Collectors.groupingBy(PathObservation::account, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .limit(MAX_NOTES)
                .map(alike -> note(alike))
                .toList();
    }

    private Cause note(List<PathObservation> alike) {
        PathObservation first = alike.getFirst();
        List<String> names = alike.stream().map(PathObservation::name).toList();
        String named = names.size() == 1 || names.size() > MAX_NAMED ? "" : String.join(", ", names);
        return Cause.of(CauseKind.UNVERIFIED, first.name(), notVerified(names), first.account(), first.remedy())
                .as(Condition.WELL)
                .effect(named);
    }
}
