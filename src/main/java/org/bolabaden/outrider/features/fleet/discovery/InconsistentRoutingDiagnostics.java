package org.bolabaden.outrider.features.fleet.discovery;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.DiscoveryRules;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.routes.DiscoveredRoute;
import org.bolabaden.outrider.core.config.routes.HopRouterSettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.discovery.routes.WildcardHostReport;
import org.bolabaden.outrider.features.fleet.discovery.services.AccessControlMismatch;
import org.bolabaden.outrider.features.fleet.discovery.services.FleetWideRoute;
import org.bolabaden.outrider.features.fleet.ownership.RejectedHostNameClaim;
import org.bolabaden.outrider.features.fleet.ownership.RouteClaim;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;
import org.bolabaden.outrider.support.names.ClaimedHost;

/**
 * Finds the names whose clients reach different containers depending on the node, against what labels or services.yaml
 * ask for. Pure.
 */
record InconsistentRoutingDiagnostics(NodeName self, ConfigWithDiscoveredServices discovered, Instant now) {
    Stream<Cause> all() {
        return Stream.of(
                        discovered.shared().refused().stream().flatMap(refusal -> ofRefusal(refusal).stream()),
                        discovered.shared().routes().stream()
                                .filter(route -> route.copyPolicy().takesTurns()
                                        && route.owners().size() > 1)
                                .flatMap(route -> ofTurns(route).stream()),
                        new ClosedCopyDiagnostics(discovered).causes(),
                        new TlsOptionsMismatchDiagnostics(
                                        self, discovered.input().routesByNode(), now)
                                .all(),
                        EntryPointMismatchDiagnostics.among(discovered.input()).causes(),
                        new UnsharedWildcardHostWarnings(
                                        discovered.input().routesByNode(),
                                        discovered.configured().registry().discovery())
                                .notes(),
                        AccessControlMismatch.among(discovered.shared().routes())
                                .map(mismatch -> mismatch.cause()))
                .flatMap(Function.identity())
                .distinct();
    }

    private Optional<Cause> ofRefusal(RejectedHostNameClaim refusal) {
        RouteClaim claim = refusal.claim();
        boolean own = claim.node().equals(self);
        boolean shown = switch (refusal.kind()) {
            case CONTESTED -> !discovered.input().nodes().isDead(claim.node());
            case NODE_NAME -> own;
            case NOT_LISTED -> own && !isPassedOver(claim);
            case WRITTEN, WRITTEN_AND_GUARDED, REPLACED, SECOND_COPY, GUARDED -> false;
        };
        if (!shown) {
            return Optional.empty();
        }
        return Optional.of(Cause.of(
                CauseKind.OWNER,
                claim.host() + " " + claim.node(),
                "only clients that connect to " + claim.node() + " reach its container for " + claim.host(),
                refusal.reason(),
                "Run 'outrider discovered' to see which nodes serve the name."));
    }

    /** Returns true if Outrider's routers on this node rank above the label that made the claim. */
    private boolean isPassedOver(RouteClaim claim) {
        return discovered.shared().routes().stream()
                .filter(route -> route.route().host().equals(claim.host())
                        && route.route().rule().equals(claim.requests().rule()))
                .anyMatch(this::canPassOver);
    }

    private boolean canPassOver(FleetWideRoute route) {
        return variants(route).allMatch(router -> router.above().isPresent());
    }

    private Optional<Cause> ofTurns(FleetWideRoute route) {
        return whyNotInTurn(route)
                .map(why -> Cause.ofService(
                        CauseKind.COPIES,
                        route.name().value(),
                        route.route().host() + " may be served by two copies at a time",
                        why,
                        "Fix that, or stop one of the copies."));
    }

    private Optional<String> whyNotInTurn(FleetWideRoute route) {
        boolean leavesOut = discovered
                .running()
                .registry()
                .service(route.name())
                .flatMap(service -> service.site().access().withheld())
                .isPresent();
        if (!leavesOut
                && variants(route)
                        .anyMatch(router -> route.nodes().stream()
                                .anyMatch(node ->
                                        !node.equals(self) && !router.edges().containsKey(node)))) {
            return Optional.of("this node cannot forward requests to every copy; 'outrider discovered' shows how it"
                    + " reaches each node");
        }
        if (route.nodes().indexOf(self) > 0 && !canPassOver(route)) {
            return Optional.of("another router has the priority just above that of "
                    + route.route().router()
                    + ", so this node cannot insert a router that forwards to the active copy instead of its own;"
                    + " set the two routers' priorities further apart");
        }
        return Optional.empty();
    }

    private Stream<HopRouterSettings> variants(FleetWideRoute route) {
        return discovered
                .running()
                .registry()
                .service(route.name())
                .flatMap(Service::route)
                .map(DiscoveredRoute::routers)
                .stream()
                .flatMap(List::stream);
    }

    /** Tells of the patterns of hosts that only some nodes serve, because services.yaml does not name them. Pure. */
    record UnsharedWildcardHostWarnings(Map<NodeName, NodeRoutes> routesByNode, DiscoveryRules rules) {

        /** Returns a note for each. It is no fault: the pattern may be meant for its own node. */
        Stream<Cause> notes() {
            Map<ClaimedHost, List<String>> nodes = new TreeMap<>();
            new TreeMap<>(routesByNode)
                    .forEach((node, routes) -> routes.patterns()
                            .unlisted()
                            .forEach(pattern -> nodes.computeIfAbsent(pattern, _ -> new ArrayList<>())
                                    .add(node.value())));
            return nodes.entrySet().stream()
                    .filter(one -> one.getValue().size() < routesByNode.size() && !rules.hasEntry(one.getKey()))
                    .map(one -> note(one.getKey(), String.join(", ", one.getValue())));
        }

        private static Cause note(ClaimedHost pattern, String nodes) {
            return Cause.of(
                            CauseKind.PATTERN,
                            pattern.text(),
                            pattern + " is served only by " + nodes,
                            "other nodes serve a host pattern only if services.yaml names" + " it: "
                                    + WildcardHostReport.entry(pattern),
                            "Add that line; to see which routers it would share, run"
                                    + " 'outrider discovered' on a node that serves the pattern. If a"
                                    + " container is meant for its node alone, give it the label outrider.copies=this-node-only.")
                    .as(Condition.WELL);
        }
    }
}
