package org.bolabaden.outrider.features.fleet.routing;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.core.plan.FleetRoutingPlan;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.OneAtATimeRelay;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughCopies;
import org.bolabaden.outrider.features.fleet.gone.GoneServices;
import org.bolabaden.outrider.features.fleet.routing.names.RequestedName;
import org.bolabaden.outrider.features.fleet.routing.names.RequestedNames;
import org.bolabaden.outrider.features.fleet.routing.services.PassthroughService;
import org.bolabaden.outrider.features.fleet.traefik.PlannedProxyFiles;

/**
 * The part of a routing decision that travels in the plan, beside the services.
 *
 * @param names every name and port that anything asks for
 * @param passthrough the passthrough names that this node is to serve
 * @param relays the paths of passthrough names through HAProxy
 * @param files the small files that are to lie beside the outputs
 * @param awaitsNodes true if neither this process nor an earlier one has heard a peer, or if a peer's name is not
 *     resolved yet. A file that is rendered now would lack that peer's routes
 * @param recovering true while this node learns again what it has lost with its state directory. Its files stay as they
 *     are so long
 * @param gone the names whose container or node is gone
 */
public record PlannedRouting(
        RequestedNames names,
        List<PassthroughService> passthrough,
        List<OneAtATimeRelay> relays,
        PlannedProxyFiles files,
        boolean awaitsNodes,
        boolean recovering,
        GoneServices gone)
        implements FleetRoutingPlan {

    /** The routing of a plan that is made without a routing decision. */
    public static final PlannedRouting NONE = new PlannedRouting(
            RequestedNames.EMPTY, List.of(), List.of(), PlannedProxyFiles.NONE, false, false, GoneServices.NONE);

    /** Returns the routing that travels in the plan. */
    public static PlannedRouting of(Plan plan) {
        return plan.fleet() instanceof PlannedRouting routing ? routing : NONE;
    }

    @Override
    public List<Relayed> relayed() {
        return relays.stream()
                .flatMap(relay -> relay.turn().stream()
                        .map(turn -> new Relayed(
                                relay.backend(),
                                relay.name().serviceNames().getFirst(),
                                relay.links().stream()
                                        .map(OneAtATimeRelay.Link::node)
                                        .toList(),
                                turn)))
                .toList();
    }

    /** A drained copy counts as healthy, so that planned work raises no alert. */
    @Override
    public Map<ServiceName, Long> healthyCopies() {
        Map<ServiceName, Long> healthy = new LinkedHashMap<>();
        passthrough.forEach(name -> healthy.put(
                name.service().name(),
                name.copies().all().stream()
                        .filter(copy -> copy.status() == BackendVerdict.Status.UP || copy.drained())
                        .count()));
        return healthy;
    }

    @Override
    public Stream<GoneCopy> goneCopies() {
        return gone.all().stream()
                .filter(copy -> !copy.isEnded())
                .map(copy -> new GoneCopy(copy.service(), copy.node()));
    }

    /** A name under {@code tls.domains} asks only for a certificate. */
    @Override
    public Stream<LabelledHost> labelledHosts() {
        return names.rows().stream()
                .filter(row -> row.node().isPresent()
                        && row.source() != RequestedName.Source.TLS_DOMAINS
                        && !row.host().isEmpty())
                .map(row -> new LabelledHost(
                        row.host(), row.node().orElseThrow(), row.refusal().isPresent()));
    }

    @Override
    public Plan expected(Plan plan) {
        return ExpectedServicesCalculator.of(plan);
    }

    /** Returns a copy with these passthrough names. */
    public PlannedRouting with(List<PassthroughService> others) {
        return new PlannedRouting(names, others, relays, files, awaitsNodes, recovering, gone);
    }

    /** Returns a copy with these small files. */
    public PlannedRouting with(PlannedProxyFiles others) {
        return new PlannedRouting(names, passthrough, relays, others, awaitsNodes, recovering, gone);
    }

    /** Returns the registry with the passthrough names added, among which a drain finds its targets. */
    public Registry addPassthroughTo(Registry running) {
        if (passthrough.isEmpty()) {
            return running;
        }
        Map<ServiceName, Service> all = new LinkedHashMap<>(running.services());
        passthrough.forEach(one -> all.putIfAbsent(one.service().name(), one.service()));
        return running.with(all, "passed");
    }

    /** Returns the copies of all passthrough names, by their names as backends. */
    public Map<BackendId, PassthroughCopies.Copy> passthroughCopies() {
        Map<BackendId, PassthroughCopies.Copy> all = new HashMap<>();
        passthrough.forEach(one -> one.byBackend().forEach((backend, copy) -> all.put(backend.id(), copy)));
        return all;
    }
}
