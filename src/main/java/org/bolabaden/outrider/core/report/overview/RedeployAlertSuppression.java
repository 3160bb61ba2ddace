package org.bolabaden.outrider.core.report.overview;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;
import org.bolabaden.outrider.support.events.RequestPathStep;

/**
 * The part of an overview that the running {@link RedeployGraceTimers} explain. While one copy is replaced, it fails
 * its checks, and its labels may differ from the other copy's. Such a fault is listed, but becomes no incident and
 * reaches no webhook during the update. Immutable and pure.
 *
 * @param containers the services that come from containers' labels
 * @param updating the names that are being updated, and are not down
 * @param causes the keys of the causes that wait
 */
public record RedeployAlertSuppression(Set<String> containers, Set<String> updating, Set<String> causes) {
    public static final RedeployAlertSuppression NONE = new RedeployAlertSuppression(Set.of(), Set.of(), Set.of());

    /** Docker waits ten seconds for a container to stop, and a large application needs a minute or more to start. */
    public static final Duration MAX_UPDATE = Duration.ofMinutes(2);

    private static final Set<CauseKind> OF_ONE_COPY = Set.of(CauseKind.BACKEND, CauseKind.OUTLIER);

    /** Finds what waits in an overview of that input. */
    public static RedeployAlertSuppression of(
            OverviewInput input, Overview overview, Set<String> containers, Set<String> announced) {
        Set<String> updating = announced.stream()
                .filter(name -> overview.services().get(name) != Condition.DOWN)
                .collect(Collectors.toSet());
        return new RedeployAlertSuppression(
                containers,
                updating,
                overview.causes().stream()
                        .filter(cause -> cause.down().isEmpty() && isOfAnUpdate(cause, input, updating))
                        .map(Cause::key)
                        .collect(Collectors.toSet()));
    }

    private static boolean isOfAnUpdate(Cause cause, OverviewInput input, Set<String> updating) {
        return switch (cause.kind()) {
            case UPDATING -> true;
            case DRAIN -> cause.marks().contains(Cause.Mark.REDEPLOY);
            case NODE -> hasOnlyLostCopies(cause.subject(), input, updating);
            case NAME ->
                input.names().stream()
                        .filter(name ->
                                RequestPathDiagnostics.subject(name.fault()).equals(cause.subject()))
                        .allMatch(name -> isOfAContainer(name) && updating.containsAll(name.services()));
            default ->
                OF_ONE_COPY.contains(cause.kind())
                        && cause.about().service().filter(updating::contains).isPresent();
        };
    }

    /** A Compose project may have all the containers of its node. */
    private static boolean hasOnlyLostCopies(String node, OverviewInput input, Set<String> updating) {
        return input.nodes().stream()
                        .anyMatch(other -> other.name().equals(node)
                                && other.contact() == OverviewInput.Contact.ANSWERS
                                && other.deadProxies().isEmpty())
                && input.services().stream()
                        .filter(service -> service.backends().stream()
                                .anyMatch(backend -> backend.node().equals(node)))
                        .allMatch(service -> updating.contains(service.name()));
    }

    private static boolean isOfAContainer(OverviewInput.OfName name) {
        return name.fault().step().compareTo(RequestPathStep.OWNER_ROUTER) >= 0
                && !name.services().isEmpty();
    }

    /** Returns the names that these causes call updating. */
    static List<String> updating(List<Cause> causes) {
        return causes.stream()
                .filter(cause -> cause.kind() == CauseKind.UPDATING)
                .map(Cause::subject)
                .toList();
    }

    public boolean covers(Cause cause) {
        return causes.contains(cause.key());
    }
}
