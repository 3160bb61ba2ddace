package org.bolabaden.outrider.core.report.overview;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;

/**
 * Makes a node's overview in three steps. The checks and the finders give the causes. Then each name is
 * {@linkplain SiteHealthVerdict judged} once, from its causes and its evidence. The headline is worded last. Pure.
 */
final class OverviewEvaluator {
    private static final Comparator<Cause> WORST_FIRST = Comparator.comparing(Cause::condition)
            .thenComparingInt(cause -> -cause.down().size())
            .thenComparing(cause -> cause.about().service().isPresent());
    // What a node finds while its programs stop and start for a reboot.
    private static final Set<CauseKind> OF_A_REBOOT =
            Set.of(CauseKind.ISOLATION, CauseKind.SOCKET, CauseKind.DISCOVERY, CauseKind.HOP, CauseKind.PART);

    private final OverviewInput input;
    private final SiteHealthEvidence evidence;
    private final OverviewPhrases phrases;
    private final Map<String, Condition> checked;
    private final Map<String, Condition> nodes;
    private final List<Cause> found;
    private final Map<String, SiteHealthVerdict> verdicts = new LinkedHashMap<>();

    OverviewEvaluator(OverviewInput input, SiteHealthEvidence evidence) {
        this.input = input;
        this.evidence = evidence;
        this.phrases = new OverviewPhrases(input);
        RequestPathDiagnostics pathDiagnostics = new RequestPathDiagnostics(input);
        ServiceFaultDiagnoser services = new ServiceFaultDiagnoser(input, phrases, pathDiagnostics);
        NodeFaultDiagnoser ofNodes = new NodeFaultDiagnoser(input, phrases, services, pathDiagnostics);
        List<Cause> ofSteps = pathDiagnostics.causes(services);
        this.nodes = ofNodes.conditions();
        this.checked = new LinkedHashMap<>(services.conditions());
        // A name that is requested and has not even become a service is down too.
        Stream.concat(
                        ofSteps.stream(),
                        input.noted().stream()
                                .filter(cause -> cause.kind() == CauseKind.SECOND_COPY
                                        || cause.kind() == CauseKind.RELEASE
                                        || (cause.kind() == CauseKind.GONE && !pathDiagnostics.replaces(cause))))
                .forEach(cause -> cause.down().forEach(name -> checked.putIfAbsent(name, Condition.DOWN)));
        this.found = Stream.of(
                        ofNodes.causes(),
                        NotReadyDiagnostics.ofProxies(input, phrases),
                        ofSteps,
                        CheckFailureGrouper.of(input, phrases, services, pathDiagnostics),
                        input.noted().stream()
                                .filter(cause ->
                                        !pathDiagnostics.replaces(cause) && cause.kind() != CauseKind.ISOLATION)
                                .toList(),
                        services.causes(ofNodes.failed()))
                .flatMap(List::stream)
                .filter(FailedReleaseDiagnostics.unexplainedBy(input.noted()))
                .map(DryRunWording.appliesTo(input.noted()) ? DryRunWording::of : UnaryOperator.<Cause>identity())
                .sorted(WORST_FIRST)
                .toList();
    }

    Overview overview() {
        judgeNames();
        Map<String, Condition> conditions = conditions();
        List<Cause> causes = Stream.concat(
                        StartingContainerDiagnostics.named(found).stream()
                                .flatMap(cause -> unlessExcused(cause).stream())
                                .map(this::withRequestPath),
                        verdicts.values().stream().flatMap(name -> name.cause().stream()))
                .sorted(WORST_FIRST)
                .toList();
        NotYetVerifiedSitesText unverified = new NotYetVerifiedSitesText(
                verdicts.values().stream()
                        .flatMap(name -> name.lacking().stream())
                        .toList(),
                phrases);
        StatusHeadline top = StatusHeadline.of(input, phrases, causes, conditions, unverified);
        // The headline counts the names that are not ready or not verified by itself, so their causes come after it.
        List<Cause> all = Stream.concat(
                        Stream.concat(
                                        causes.stream(),
                                        NotReadyDiagnostics.ofServices(input, phrases, conditions, causes).stream())
                                .sorted(WORST_FIRST),
                        unverified.notes(name -> conditions.get(name) != Condition.TROUBLE).stream())
                .map(cause -> cause.began(input.now()))
                .toList();
        Overview overview = new Overview(
                top.condition(),
                top.text(),
                all,
                conditions,
                nodes,
                unverified.names(),
                unverified.pending(),
                RedeployAlertSuppression.NONE,
                servedElsewhere());
        return overview.allowing(
                RedeployAlertSuppression.of(input, overview, evidence.containers(), evidence.updating()));
    }

    /** A container with Traefik's labels is reached only through its own node's Traefik. */
    private Set<String> servedElsewhere() {
        String self = input.self().name();
        if (input.self().deadProxies().isEmpty()
                || input.nodes().stream()
                        .noneMatch(node -> node.contact() == OverviewInput.Contact.ANSWERS
                                && node.deadProxies().isEmpty())) {
            return Set.of();
        }
        boolean traefikRuns = !input.self().deadProxies().containsKey(OverviewInput.TRAEFIK);
        return input.services().stream()
                .filter(service -> service.deadProxy().isPresent())
                .filter(service -> service.backends().stream()
                        .filter(backend -> backend.status() == BackendVerdict.Status.UP && !backend.planned())
                        .anyMatch(backend -> traefikRuns
                                || !backend.node().equals(self)
                                || !evidence.containers().contains(service.name())))
                .map(OverviewInput.OfService::name)
                .collect(Collectors.toSet());
    }

    private void judgeNames() {
        Map<String, List<Cause>> byName = new HashMap<>();
        found.stream()
                .filter(cause -> cause.condition().isBad())
                .forEach(cause -> Stream.concat(cause.about().service().stream(), cause.down().stream())
                        .distinct()
                        .forEach(name -> byName.computeIfAbsent(name, _ -> new ArrayList<>())
                                .add(cause)));
        // A host that stays on its node has no checks. A dead proxy explains its failure.
        Condition unchecked = input.self().deadProxies().isEmpty() ? Condition.WELL : Condition.UNKNOWN;
        Stream.of(checked.keySet(), evidence.observations().keySet(), evidence.drained())
                .flatMap(Set::stream)
                .distinct()
                .forEach(name -> verdicts.put(
                        name,
                        SiteHealthVerdict.of(
                                name,
                                checked.getOrDefault(name, unchecked),
                                byName.getOrDefault(name, List.of()),
                                evidence)));
    }

    /** A host without a service is listed only while it is out. */
    private Map<String, Condition> conditions() {
        Map<String, Condition> conditions = new LinkedHashMap<>();
        verdicts.forEach((name, verdict) -> {
            if (checked.containsKey(name) || verdict.condition() == Condition.DOWN || verdict.excused()) {
                conditions.put(name, verdict.condition());
            }
        });
        return conditions;
    }

    /** Returns the cause without what the owner has done himself; empty if nothing else is left of it. */
    private Optional<Cause> unlessExcused(Cause cause) {
        List<String> down =
                cause.down().stream().filter(name -> !isExcused(name)).toList();
        if (!down.isEmpty()) {
            return Optional.of(cause.as(cause.condition(), down));
        }
        if (input.self().planned() && cause.condition().isBad() && OF_A_REBOOT.contains(cause.kind())) {
            return Optional.of(cause.as(Condition.PLANNED, down));
        }
        boolean excused = cause.down().isEmpty()
                ? cause.kind() != CauseKind.DRAIN
                        && cause.about().service().filter(this::isExcused).isPresent()
                : cause.kind() != CauseKind.PROXY;
        return excused ? Optional.empty() : Optional.of(cause.as(cause.condition(), down));
    }

    private boolean isExcused(String name) {
        SiteHealthVerdict verdict = verdicts.get(name);
        return verdict != null && verdict.excused();
    }

    /** Adds what lies on the request path to an outage that no finder explains. */
    private Cause withRequestPath(Cause cause) {
        PathObservation observation =
                cause.kind() == CauseKind.SERVICE ? evidence.observations().get(cause.subject()) : null;
        if (observation == null
                || observation.passes().isEmpty()
                || isPortWithoutServer(cause.subject())
                || input.names().stream().anyMatch(fault -> fault.services().contains(cause.subject()))) {
            return cause;
        }
        String path = observation.result().fails() ? observation.account() : observation.passes();
        return cause.marked(observation.marks()).why(cause.why().isEmpty() ? path : cause.why() + ". " + path);
    }

    /** The observation lags some seconds behind the plan, and would still name a primary that has died. */
    private boolean isPortWithoutServer(String name) {
        return input.services().stream()
                .anyMatch(service -> service.name().equals(name)
                        && !service.site()
                        && !service.backends().isEmpty()
                        && service.backends().stream().noneMatch(OverviewInput.OfBackend::serving));
    }
}
