package org.bolabaden.outrider.features.fleet.routing;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.features.fleet.discovery.services.DiscoveredServicesMergeResult;
import org.bolabaden.outrider.features.fleet.docker.LocalPublishedServices;
import org.bolabaden.outrider.features.fleet.docker.PublishedPortService;
import org.bolabaden.outrider.features.fleet.ownership.FleetExposure;
import org.bolabaden.outrider.features.fleet.ownership.StoppedContainerClaimRetention;
import org.bolabaden.outrider.features.fleet.reports.LocalRoutingReport;
import org.bolabaden.outrider.features.fleet.routing.saved.RoutingStateStore;
import org.bolabaden.outrider.features.fleet.routing.saved.SavedRouting;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.events.SiteRequestPathFault;

/** Gives the simulation the parts of the routing that are not public. */
public final class SimulatedDecisions {

    private SimulatedDecisions() {}

    /** Writes the state files into that directory, and returns what the next process reads from them. */
    public static SavedRouting reopened(SavedRouting saved, Path stateDirectory) {
        EventSink fails = event -> {
            throw new IllegalStateException(event.toString());
        };
        new RoutingStateStore(stateDirectory, fails).save(saved);
        return new RoutingStateStore(stateDirectory, fails).last();
    }

    /** Returns the containers that a node publishes after one more list of Docker's. */
    public static List<PublishedPortService> shared(
            List<PublishedPortService> last, LocalPublishedServices listed, Instant now) {
        return LocalRouteClaims.containersAfter(
                last, listed.published(), new StoppedContainerClaimRetention(Set.of(), Set.of(), now));
    }

    /** Returns the routes that have won their hosts, and the claims that have lost. */
    public static DiscoveredServicesMergeResult shared(RoutingDecision decision) {
        return decision.discovered().orElseThrow().state().shared();
    }

    /** Returns the causes that the decision adds to the overview. */
    public static List<Cause> causes(RoutingDecision decision, Instant now) {
        return Stream.concat(decision.discovered().orElseThrow().causes(now).stream(), decision.privateSites())
                .toList();
    }

    /** Returns what the node holds against the labels of its own containers. */
    public static List<SiteRequestPathFault> labelFaults(RoutingDecision decision) {
        return decision.discovered().orElseThrow().labelFaults();
    }

    /** Returns what a node has before its first decision. */
    public static RoutingDecision undecided(Configuration configured, PreviousRoutingState previous) {
        return new RoutingDecision(
                configured,
                PlannedRouting.NONE,
                LocalRoutingReport.NONE,
                Optional.empty(),
                previous,
                new FleetExposure(configured.settings().node(), Map.of(), Set.of(), false));
    }

    /** Returns the events for what has changed between two decisions. */
    public static List<Event> events(RoutingDecision before, RoutingDecision after) {
        return after.discovered()
                .orElseThrow()
                .events(before.discovered(), before.previous())
                .toList();
    }

    /** Returns true while the node waits for a turn to pass on. */
    public static boolean isSwitching(RoutingDecision decision) {
        return decision.previous().holders.handovers().areUnderWay();
    }
}
