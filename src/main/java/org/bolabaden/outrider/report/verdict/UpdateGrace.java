package org.bolabaden.outrider.report.verdict;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.cause.Cause;
import org.bolabaden.outrider.support.cause.CauseKind;
import org.bolabaden.outrider.support.cause.Condition;
import org.bolabaden.outrider.support.cause.VisitorStep;

/**
 * The part of a verdict that an ordinary update of containers would cause too. While one copy is replaced, it fails its checks, and
 * its labels may differ from its twin's. As long as other copies serve the visitors, such a fault is listed, but it becomes an incident and
 * a message only after {@link #LONGEST}. The rule needs no event of Docker's, so it holds at every node. Immutable and pure.
 *
 * @param containers the services that come from containers' labels
 * @param served those of them that a healthy copy serves
 * @param causes the keys of the causes that wait
 */
public record UpdateGrace(Set<String> containers, Set<String> served, Set<String> causes) {
    public static final UpdateGrace NONE = new UpdateGrace(Set.of(), Set.of(), Set.of());

    /** Docker waits ten seconds for a container to stop, and a large application needs a minute or more to start. */
    public static final Duration LONGEST = Duration.ofMinutes(2);

    /** The reason of the drains that {@code outrider redeploy} makes. */
    public static final String REDEPLOY = "redeploy";

    private static final Set<CauseKind> OF_ONE_COPY = Set.of(CauseKind.BACKEND, CauseKind.OUTLIER);

    /** Finds what waits in a verdict on those facts. */
    public static UpdateGrace of(Facts facts, Verdict verdict, Set<String> containers) {
        Set<String> served = facts.services().stream()
                .filter(service -> containers.contains(service.name())
                        && verdict.services().get(service.name()) != Condition.DOWN)
                .filter(service ->
                        service.backends().stream().anyMatch(backend -> backend.serving() && !backend.isDown()))
                .map(Facts.OfService::name)
                .collect(Collectors.toSet());
        return new UpdateGrace(
                containers,
                served,
                verdict.causes().stream()
                        .filter(cause -> cause.down().isEmpty() && mayBeAnUpdate(cause, facts, served))
                        .map(Cause::key)
                        .collect(Collectors.toSet()));
    }

    private static boolean mayBeAnUpdate(Cause cause, Facts facts, Set<String> served) {
        return switch (cause.kind()) {
            case UPDATING -> true;
            case DRAIN -> cause.effect().equals(REDEPLOY);
            case NODE -> hasOnlyLostCopies(cause.subject(), facts, served);
            case NAME ->
                facts.names().stream()
                        .filter(name -> NameCauses.subject(name.fault()).equals(cause.subject()))
                        .allMatch(name -> isOfAnUnusedCopy(name, facts, served));
            default ->
                OF_ONE_COPY.contains(cause.kind())
                        && cause.about().service().filter(served::contains).isPresent();
        };
    }

    /** A Compose project may have all the containers of its node. */
    private static boolean hasOnlyLostCopies(String node, Facts facts, Set<String> served) {
        return facts.nodes().stream()
                        .anyMatch(one -> one.name().equals(node)
                                && one.contact() == Facts.Contact.ANSWERS
                                && one.deadProxies().isEmpty())
                && facts.services().stream()
                        .filter(service -> service.backends().stream()
                                .anyMatch(backend -> backend.node().equals(node)))
                        .allMatch(service -> served.contains(service.name()));
    }

    private static boolean isOfAnUnusedCopy(Facts.OfName name, Facts facts, Set<String> served) {
        return name.fault().step().compareTo(VisitorStep.OWNER_ROUTER) >= 0
                && !name.services().isEmpty()
                && served.containsAll(name.services())
                && facts.services().stream()
                        .filter(service -> name.services().contains(service.name()))
                        .flatMap(service -> service.backends().stream())
                        .noneMatch(
                                backend -> backend.serving() && backend.node().equals(name.node()));
    }

    /** Adds the names whose owner has announced an update. Their events wait even while no copy serves. */
    UpdateGrace with(Set<String> announced, Verdict verdict) {
        List<String> waiting = announced.stream()
                .filter(name -> verdict.services().get(name) != Condition.DOWN)
                .toList();
        return new UpdateGrace(union(containers, waiting), union(served, waiting), causes);
    }

    private static Set<String> union(Set<String> some, List<String> more) {
        return Stream.concat(some.stream(), more.stream()).collect(Collectors.toSet());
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
