package org.bolabaden.outrider.features.fleet.routing;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.plan.Planner;
import org.bolabaden.outrider.features.fleet.discovery.ConfigWithDiscoveredServices;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.docker.Container;
import org.bolabaden.outrider.features.fleet.docker.ContainerInTransition;
import org.bolabaden.outrider.features.fleet.docker.ContainerStates;
import org.bolabaden.outrider.features.fleet.docker.LocalPublishedServices;
import org.bolabaden.outrider.features.fleet.ownership.FleetExposure;
import org.bolabaden.outrider.features.fleet.reports.LocalRoutingReport;
import org.bolabaden.outrider.features.fleet.routing.services.PrivateSiteCauses;
import org.bolabaden.outrider.support.events.Cause;

/**
 * One decision of {@link FleetRoutingCalculator}: who serves each name, and what this node has to write, tell and keep
 * for that. Immutable.
 *
 * @param running the user's configuration, with a service for each name that containers' labels give to the fleet
 * @param planned what the plan takes besides these services
 * @param report what this node tells its peers
 * @param discovered the details; empty if discovery is off
 * @param exposure which nodes and sites are public
 */
public record RoutingDecision(
        Configuration running,
        PlannedRouting planned,
        LocalRoutingReport report,
        Optional<DiscoveryRoutingResult> discovered,
        PreviousRoutingState previous,
        FleetExposure exposure) {

    /** Returns the causes for what is not served here because it is private. */
    public Stream<Cause> privateSites() {
        Map<NodeName, NodeRoutes> routes =
                state().map(state -> state.choices().routesByNode()).orElse(Map.of());
        return new PrivateSiteCauses(exposure, running.registry(), routes).all();
    }

    /** Returns why the hop keeps this node's clients from a site that it does not withhold. */
    Optional<Cause> hopFault() {
        return state().flatMap(state -> state.hopFault((owner, host) -> !exposure.withholds(owner, host, false)));
    }

    Optional<ConfigWithDiscoveredServices> state() {
        return discovered.map(DiscoveryRoutingResult::state);
    }

    /** Returns true if Docker runs this node's Traefik outside the host's network. */
    public boolean hasBridgedTraefik() {
        List<Container> traefiks = discovered.map(DiscoveryRoutingResult::containers).orElse(List.of()).stream()
                .filter(container -> container.traefik().isPresent())
                .toList();
        return !traefiks.isEmpty() && traefiks.stream().noneMatch(Container::onHost);
    }

    /** Returns this node's containers that are coming or going. */
    public List<ContainerInTransition> containerChanges() {
        return discovered
                .flatMap(now -> now.input().own().docker())
                .flatMap(LocalPublishedServices::states)
                .map(ContainerStates::changes)
                .orElse(List.of());
    }

    /**
     * Returns the part of this decision that the plan takes.
     *
     * @param removed true if the fleet has removed this node, which then gives up a floating address as a drained node
     *     does
     */
    public Planner.Routed forPlan(boolean removed) {
        NodeSettings settings = running.settings();
        return new Planner.Routed(running, drains -> {
            boolean drained =
                    removed || drains.ofNode(name -> running.registry().isSelf(name, settings.node()));
            return planned.with(planned.files().withDrain(settings.stateDir(), drained));
        });
    }
}
