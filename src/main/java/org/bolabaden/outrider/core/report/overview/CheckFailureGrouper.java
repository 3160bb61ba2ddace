package org.bolabaden.outrider.core.report.overview;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.core.report.overview.OverviewInput.OfBackend;
import org.bolabaden.outrider.core.report.overview.OverviewInput.OfService;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;

/** One cause for all backends of a node that are down by the same {@link NonBackendCheckFailure}. */
final class CheckFailureGrouper {

    private record Place(String node, NonBackendCheckFailure fault) {}

    private record Affected(List<OfBackend> backends, Set<String> down) {}

    private CheckFailureGrouper() {}

    static List<Cause> of(
            OverviewInput input,
            OverviewPhrases phrases,
            ServiceFaultDiagnoser diagnoser,
            RequestPathDiagnostics pathDiagnostics) {
        Map<Place, Affected> found = new LinkedHashMap<>();
        for (OfService service : input.services()) {
            boolean down = diagnoser.conditions().get(service.name()) == Condition.DOWN
                    && service.deadProxy().isEmpty();
            for (OfBackend backend : service.backends()) {
                if (pathDiagnostics.leavesCheckFault(backend) && !input.isOutOfSight(backend.node())) {
                    Affected affected = found.computeIfAbsent(
                            new Place(backend.node(), backend.fault().orElseThrow()),
                            any -> new Affected(new ArrayList<>(), new LinkedHashSet<>()));
                    affected.backends().add(backend);
                    if (down) {
                        affected.down().add(service.name());
                    }
                }
            }
        }
        return found.entrySet().stream()
                .map(entry -> cause(
                        phrases,
                        entry.getKey(),
                        entry.getValue().backends(),
                        diagnoser.withDependents(entry.getValue().down())))
                .toList();
    }

    static String subject(String node, NonBackendCheckFailure fault) {
        return node + "/" + fault.name().toLowerCase(Locale.ROOT);
    }

    private static Cause cause(OverviewPhrases phrases, Place place, List<OfBackend> backends, List<String> down) {
        return Cause.of(
                        CauseKind.CHECK,
                        subject(place.node(), place.fault()),
                        place.fault().title(phrases.node(place.node())),
                        backends.getFirst().name() + ": " + backends.getFirst().why(),
                        place.fault().remedy())
                .takingDown(down)
                .effect(phrases.outage(down))
                .aboutNode(place.node())
                .began(backends.stream()
                        .map(OfBackend::since)
                        .min(Comparator.naturalOrder())
                        .orElseThrow());
    }
}
