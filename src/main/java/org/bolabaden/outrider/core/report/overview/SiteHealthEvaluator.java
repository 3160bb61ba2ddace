package org.bolabaden.outrider.core.report.overview;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.core.plan.FleetRoutingPlan;
import org.bolabaden.outrider.core.plan.ServicePlan;
import org.bolabaden.outrider.core.report.overview.PathObservation.Result;
import org.bolabaden.outrider.support.events.RequestPathStep;

/**
 * Weighs the evidence for every service and every row of the name table. A name of which nothing was seen does not
 * pass. Pure.
 */
final class SiteHealthEvaluator {

    private static final Comparator<PathObservation> WORST_FIRST = Comparator.comparing(PathObservation::result);

    private final NodeState state;
    private final Map<String, PathObservation> byName = new LinkedHashMap<>();

    SiteHealthEvaluator(NodeState state, List<OverviewInput.OfService> services) {
        this.state = state;
        Map<String, List<PathObservation>> observations =
                state.proxyObservations().paths().stream().collect(Collectors.groupingBy(PathObservation::name));
        for (OverviewInput.OfService service : services) {
            PathObservation own = weigh(service.name(), observations.getOrDefault(service.name(), List.of()));
            byName.put(
                    service.name(), besideCopies(service, ofOwners(service, own).orElse(own)));
        }
        state.plan().services().values().stream()
                .filter(service -> ServiceStateAssembler.servesBesidePrimary(service, state.proxies()))
                .forEach(service ->
                        byName.computeIfPresent(service.service().name().value(), (_, own) -> unplanned(own)));
        rowsWithoutService()
                .forEach(row -> ofRow(row, observations.getOrDefault(row.host(), List.of()))
                        .ifPresent(found -> byName.putIfAbsent(row.host(), found)));
    }

    /** Returns the deciding evidence for each service, and for each requested host that has become none. */
    Map<String, PathObservation> all() {
        return byName;
    }

    /** A failure on any request path counts. Otherwise each host needs one proxy that was seen to serve it. */
    private static PathObservation weigh(String name, List<PathObservation> observations) {
        if (observations.size() < 2) {
            return observations.isEmpty()
                    ? PathObservation.of(name, "", Result.PENDING, "no request has been answered yet")
                    : observations.getFirst();
        }
        PathObservation worst = Collections.min(observations, WORST_FIRST);
        if (worst.result().fails()) {
            return worst.result() == Result.FAILED
                            && observations.stream().anyMatch(observation -> observation.result() == Result.ANSWERED)
                    ? worst.with(Result.PARTLY_FAILED, worst.step(), worst.seen(), worst.remedy())
                    : worst;
        }
        Map<String, PathObservation> best = new LinkedHashMap<>();
        observations.forEach(
                observation -> best.merge(observation.host(), observation, BinaryOperator.maxBy(WORST_FIRST)));
        return Collections.min(best.values(), WORST_FIRST);
    }

    /** The container's node sees more of the request path than this one, so its words come first. */
    private Optional<PathObservation> ofOwners(OverviewInput.OfService service, PathObservation own) {
        if (state.proxyObservations().ofOwners().isEmpty()) {
            return Optional.empty();
        }
        Set<String> serving = service.backends().stream()
                .filter(OverviewInput.OfBackend::serving)
                .map(OverviewInput.OfBackend::node)
                .collect(Collectors.toSet());
        List<OverviewInput.OfName> failing = state.proxyObservations().ofOwners().stream()
                .filter(name -> name.services().contains(service.name()) && serving.contains(name.node()))
                .toList();
        Result result =
                failing.stream().map(OverviewInput.OfName::node).distinct().count() < serving.size()
                        ? Result.ERRORS
                        : Result.FAILED;
        return failing.stream()
                .findFirst()
                .map(first -> new PathObservation(
                        service.name(),
                        own.host(),
                        result,
                        RequestPathStep.CONTAINER,
                        "on " + first.node() + ", " + first.fault().why(),
                        first.fault().next(),
                        "",
                        own.curl(),
                        own.metByClients(),
                        first.fault().marks()));
    }

    /**
     * A copy that fails is no outage while another stands by, to which the first clients' failures will send the rest.
     */
    private PathObservation besideCopies(OverviewInput.OfService service, PathObservation seen) {
        if (seen.result() != Result.FAILED
                || seen.step() != RequestPathStep.CONTAINER
                || seen.metByClients()
                || !isPoolOfRoutes(service)) {
            return seen;
        }
        boolean spare = service.backends().stream()
                .filter(backend ->
                        !backend.serving() && !backend.planned() && backend.status() == BackendVerdict.Status.UP)
                .filter(backend -> !backend.node().equals(state.self().name()))
                .anyMatch(backend -> state.proxyObservations().ofOwners().stream()
                        .noneMatch(name -> name.node().equals(backend.node())
                                && name.services().contains(service.name())));
        return spare ? seen.with(Result.ERRORS, seen.step(), seen.seen(), seen.remedy()) : seen;
    }

    private boolean isPoolOfRoutes(OverviewInput.OfService service) {
        ServicePlan plan = state.plan().services().get(new ServiceName(service.name()));
        return plan != null
                && plan.service().route().isPresent()
                && !plan.service().copyPolicy().takesTurns();
    }

    private static PathObservation unplanned(PathObservation own) {
        return own.result().passes()
                ? own.with(
                        Result.PENDING,
                        RequestPathStep.ROUTER,
                        "HAProxy also uses a server that is not the primary",
                        "")
                : own;
    }

    /** The rows of services.yaml and of ports always become services. */
    private Stream<FleetRoutingPlan.LabelledHost> rowsWithoutService() {
        List<FleetRoutingPlan.LabelledHost> rows = state.plan()
                .fleet()
                .labelledHosts()
                .filter(row -> !byName.containsKey(row.host()))
                .toList();
        Set<String> served = rows.isEmpty()
                ? Set.of()
                : ServiceHostNameIndex.of(state.plan()).keySet();
        return rows.stream().filter(row -> !served.contains(row.host()));
    }

    /** Returns nothing for a name that this node need not serve: its node is drained, or keeps it at home. */
    private Optional<PathObservation> ofRow(FleetRoutingPlan.LabelledHost row, List<PathObservation> observations) {
        NodeName node = row.node();
        if (state.planned().reason(node).isPresent() || (observations.isEmpty() && row.refused())) {
            return Optional.empty();
        }
        if (!observations.isEmpty() || node.value().equals(state.self().name())) {
            return Optional.of(weigh(row.host(), observations));
        }
        return Optional.of(new PathObservation(
                row.host(),
                row.host(),
                Result.UNVERIFIED,
                RequestPathStep.ROUTER,
                "a container on " + node + " has a label for this host name, but this node has"
                        + " created no service for it",
                "Run 'outrider discovered', which says why.",
                ""));
    }
}
