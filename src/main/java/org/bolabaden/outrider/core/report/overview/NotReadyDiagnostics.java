package org.bolabaden.outrider.core.report.overview;

import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;

/**
 * Makes the causes for services, proxies and files that are not ready although nothing has failed: they are out as
 * planned, or their first check has not ended. Such a cause makes the status {@code degraded}, and is no incident.
 */
public final class NotReadyDiagnostics {
    private static final int MAX_NAMED = 3;

    private NotReadyDiagnostics() {}

    /** Returns true if the cause is one of those that this class makes. */
    public static boolean includes(Cause cause) {
        return cause.kind() == CauseKind.NOT_READY;
    }

    /** Returns the cause for a part of this node whose check has not ended yet. */
    public static Cause waiting(String subject, String title, String why, Instant since) {
        return Cause.of(CauseKind.NOT_READY, subject, title, why, "Wait for the check to finish.")
                .as(Condition.UNKNOWN)
                .began(since);
    }

    /** Returns a cause for each dead proxy of this node while the node is drained or in a maintenance window. */
    static List<Cause> ofProxies(OverviewInput input, OverviewPhrases phrases) {
        OverviewInput.OfNode self = input.self();
        if (!self.planned()) {
            return List.of();
        }
        return new TreeMap<>(self.deadProxies())
                .entrySet().stream()
                        .map(dead -> Cause.of(
                                        CauseKind.NOT_READY,
                                        self.name() + "/" + dead.getKey(),
                                        dead.getKey() + " on " + phrases.node(self.name()) + " is stopped",
                                        dead.getValue(),
                                        "Start " + dead.getKey() + " before the drain or the maintenance window ends.")
                                .as(Condition.PLANNED)
                                .aboutNode(self.name()))
                        .toList();
    }

    /**
     * Returns the causes for the services that have no serving backend and do not count as down: one for those that
     * are being checked, and one for those that are out as planned.
     */
    static List<Cause> ofServices(
            OverviewInput input, OverviewPhrases phrases, Map<String, Condition> conditions, List<Cause> causes) {
        List<String> updating = RedeployAlertSuppression.updating(causes);
        Map<Condition, List<String>> unserved = new EnumMap<>(Condition.class);
        for (OverviewInput.OfService service : input.services()) {
            Condition condition = conditions.getOrDefault(service.name(), Condition.UNKNOWN);
            if (condition != Condition.DOWN
                    && !updating.contains(service.name())
                    && service.backends().stream().noneMatch(OverviewInput.OfBackend::serving)) {
                unserved.computeIfAbsent(condition, _ -> new ArrayList<>()).add(service.name());
            }
        }
        return unserved.entrySet().stream()
                .map(group -> unserved(input, phrases, group.getKey(), group.getValue()))
                .toList();
    }

    private static Cause unserved(
            OverviewInput input, OverviewPhrases phrases, Condition condition, List<String> services) {
        String named = services.stream().limit(MAX_NAMED).collect(Collectors.joining(", "))
                + (services.size() > MAX_NAMED ? " and " + (services.size() - MAX_NAMED) + " more" : "");
        String why = condition == Condition.PLANNED
                ? "the backends are drained or in a maintenance window"
                : "this node does not know yet whether the backends are healthy";
        return Cause.of(
                        CauseKind.NOT_READY,
                        "services " + condition.word(),
                        "no backend takes new sessions for " + phrases.services(services),
                        named + ": " + why,
                        "Run 'outrider explain " + services.getFirst() + "'.")
                .as(condition)
                .about(
                        services.size() == 1
                                ? Cause.About.ofService(services.getFirst())
                                : Cause.About.ofNode(input.self().name()));
    }
}
