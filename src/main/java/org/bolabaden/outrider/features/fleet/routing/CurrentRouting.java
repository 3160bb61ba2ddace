package org.bolabaden.outrider.features.fleet.routing;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.ConfigWithDiscoveredServices;
import org.bolabaden.outrider.features.fleet.discovery.DiscoveryStatus;
import org.bolabaden.outrider.features.fleet.discovery.RequestDestination;
import org.bolabaden.outrider.features.fleet.discovery.hops.HaproxyToLocalTraefikHop;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughStatus;
import org.bolabaden.outrider.features.fleet.discovery.routes.LocalOnlyRouter;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.discovery.services.DiscoveredBackend;
import org.bolabaden.outrider.features.fleet.docker.Container;
import org.bolabaden.outrider.features.fleet.docker.LocalPublishedServices.NotReached;
import org.bolabaden.outrider.features.fleet.reports.ContainerNamesByService;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.SiteRequestPathFault;
import org.bolabaden.outrider.support.observe.MemoizedResult;
import org.bolabaden.outrider.support.observe.Trigger;

/** Answers other stages' requests from the last routing decision. Thread-safe, and never blocks. */
public final class CurrentRouting implements Trigger {

    private final LatestRouting routing;
    private final Trigger copies;
    private final FleetRoutingInputSources sources;
    private final MemoizedResult<DiscoveryStatus> status = new MemoizedResult<>();
    private final MemoizedResult<ContainerNamesByService> serviceContainers = new MemoizedResult<>();

    CurrentRouting(LatestRouting routing, Trigger copies, FleetRoutingInputSources sources) {
        this.routing = routing;
        this.copies = copies;
        this.sources = sources;
    }

    public RoutingDecision decision() {
        return routing.decision();
    }

    /** Returns the user's configuration with the discovered services. */
    public Configuration running() {
        return routing.get();
    }

    @Override
    public void onChange(Runnable listener) {
        routing.changes.onChange(listener);
    }

    /** Fires when {@link #copies} may have changed, before the peers hear of it. */
    public Trigger copyChanges() {
        return copies;
    }

    /** Returns the dead nodes, each with the time at which it was last known to be alive. */
    public Map<NodeName, Instant> dead() {
        return sources.links.dead();
    }

    /** Returns the discovered backends for which the user wrote no check. */
    public List<DiscoveredBackend> watched() {
        return decision().state().map(ConfigWithDiscoveredServices::watched).orElse(List.of());
    }

    /** Returns all discovered backends. */
    public List<DiscoveredBackend> copies() {
        return decision().state().map(ConfigWithDiscoveredServices::copies).orElse(List.of());
    }

    /** Returns the least time between two checks of a healthy backend, or empty if its own interval holds. */
    public Optional<Duration> minInterval(BackendId backend) {
        return decision().state().flatMap(discovered -> discovered.minInterval(backend));
    }

    /** Returns for each drained container of this node whether Traefik still sends it clients. */
    public Map<BackendId, Boolean> drainedServing() {
        return sources.drained.serving();
    }

    /** Returns this node's routes for its peers, or empty if discovery is off or Traefik was not read yet. */
    public Optional<NodeRoutes> own() {
        return decision().report().routes();
    }

    /**
     * Returns true while a node that has lost its state does not know its containers. Its peers would take them for
     * stopped.
     */
    public boolean lacksOwnContainers() {
        return decision()
                .discovered()
                .map(DiscoveryRoutingResult::input)
                .filter(input -> input.recovering() && StateDirectoryLossRecovery.lacksContainers(input))
                .isPresent();
    }

    /** Returns the latest routes of every node, this one included. */
    public Map<NodeName, NodeRoutes> reported() {
        return decision().discovered().map(now -> now.saved().routes()).orElse(Map.of());
    }

    /** Returns the state of each name that any node passes through. */
    public List<PassthroughStatus> passthrough() {
        return decision().discovered().map(now -> now.passthrough().names()).orElse(List.of());
    }

    /** Returns the labels of Outrider's own that give no working service on this node, with the reasons. */
    public List<NotReached> notReached() {
        return decision().discovered().map(DiscoveryRoutingResult::notReached).orElse(List.of());
    }

    /**
     * Returns why names that this node asks for have no working router in its Traefik; none while that cannot be read.
     */
    public List<SiteRequestPathFault> labelFaults() {
        return sources.poller.fault().isPresent()
                ? List.of()
                : decision()
                        .discovered()
                        .map(DiscoveryRoutingResult::labelFaults)
                        .orElse(List.of());
    }

    /** Returns the names of the services that containers have by Outrider's own labels. */
    public Set<String> labelledServices() {
        return decision()
                .discovered()
                .map(DiscoveryRoutingResult::labelledServices)
                .orElse(Set.of());
    }

    /** Returns the containers that run on this node; none if Docker is not read. */
    public List<Container> containers() {
        return decision().discovered().map(DiscoveryRoutingResult::containers).orElse(List.of());
    }

    /** Returns which containers stand behind this node's copies; none if Docker is not read. */
    public ContainerNamesByService serviceContainers() {
        return decision()
                .discovered()
                .flatMap(now -> now.input()
                        .own()
                        .docker()
                        .map(docker -> serviceContainers.of(
                                List.of(now.ownCopies(), docker),
                                () -> ContainerNamesByService.of(now.ownCopies(), docker))))
                .orElse(ContainerNamesByService.NONE);
    }

    /** Returns why the hop keeps this node's clients from a site; empty if it does not. */
    public Optional<Cause> hopFault() {
        return decision().hopFault();
    }

    /** Returns this node's hop to its own Traefik; empty without discovery. */
    public Optional<HaproxyToLocalTraefikHop> ownHop() {
        return decision().state().map(discovered -> new HaproxyToLocalTraefikHop(discovered.choices()));
    }

    /** Returns the node that relays this node's requests for the given one, or empty if they go there directly. */
    public Optional<NodeName> detour(NodeName node) {
        return own().map(routes -> routes.links().detours().get(node));
    }

    /** Returns what gets a request such as {@code example.org/api} at this node, or empty if no router takes it. */
    public Optional<RequestDestination> destination(String request) {
        RoutingDecision now = decision();
        return now.discovered()
                .map(details -> details.destination(request))
                .orElseGet(() ->
                        ConfigWithDiscoveredServices.ofFiles(now.running()).destination(List.of(), request));
    }

    /** Returns what {@code outrider discovered} shows. */
    public DiscoveryStatus status() {
        return decision().discovered().map(this::status).orElse(DiscoveryStatus.OFF);
    }

    private DiscoveryStatus status(DiscoveryRoutingResult now) {
        List<LocalOnlyRouter> localOnly = now.localOnly();
        Optional<String> fault = sources.poller.fault();
        List<String> faults = sources.faults();
        return status.of(
                List.of(now.state(), localOnly, fault, now.remedies(), faults),
                () -> now.state().status(localOnly, fault, now.remedies(), faults));
    }
}
