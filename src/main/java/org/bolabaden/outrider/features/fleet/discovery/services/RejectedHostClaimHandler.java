package org.bolabaden.outrider.features.fleet.discovery.services;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.routes.HopConfig;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.localroutes.RouteContainer;
import org.bolabaden.outrider.features.fleet.discovery.routes.LocalOnlyRouter;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.ownership.RejectedHostNameClaim;
import org.bolabaden.outrider.features.fleet.ownership.RouteClaim;
import org.bolabaden.outrider.support.names.ClaimedHost;
import org.bolabaden.outrider.support.observe.TraefikRuleRedactor;

/** Works out what this node must do about routes whose node was not accepted as an owner of their host name. Pure. */
public record RejectedHostClaimHandler(
        NodeName self, List<FleetWideRoute> routes, List<RejectedHostNameClaim> refused) {
    /**
     * Returns the protected paths of containers that are closed, or whose node is not in the host's {@code nodes}.
     * This node refuses their requests, which would otherwise reach the owner's unprotected router.
     */
    Stream<RefusedPeerRoute> unserved() {
        return refused.stream()
                .filter(refusal -> (refusal.kind() == RejectedHostNameClaim.Kind.NOT_LISTED
                                || refusal.kind() == RejectedHostNameClaim.Kind.GUARDED)
                        && wouldBeOpened(refusal.claim()))
                .flatMap(refusal -> closed(refusal.claim())
                        .map(requests ->
                                new RefusedPeerRoute(requests, refusal.claim().node(), refusal.reason(), false)));
    }

    /**
     * Removes the routes of other nodes for which this node has no router, so that they do not affect the priorities of
     * its other routers.
     */
    void removeFrom(Map<ClaimedHost, FleetRoutersForHostName> hosts) {
        refused.stream()
                .filter(refusal -> !refusal.claim().node().equals(self))
                .filter(refusal -> switch (refusal.kind()) {
                    case REPLACED, NODE_NAME, SECOND_COPY -> true;
                    case NOT_LISTED, GUARDED -> !wouldBeOpened(refusal.claim());
                    case WRITTEN, WRITTEN_AND_GUARDED, CONTESTED -> false;
                })
                .map(RejectedHostNameClaim::claim)
                .forEach(claim -> hosts.computeIfPresent(
                        claim.host(),
                        (_, host) -> host.without(claim.node(), claim.requests().rule())));
    }

    /**
     * Returns routers that refuse the clients of this node's second and less protected copies, where no route leads them to another copy.
     */
    Stream<HopConfig.Closed> ownCopies(Collection<Service> served) {
        return ownRefusals()
                .filter(RejectedHostNameClaim::closesOwnNode)
                .flatMap(refusal -> closed(refusal.claim()))
                .filter(own -> served.stream()
                        .flatMap(service -> service.route().stream())
                        .filter(route -> route.rule().equals(own.rule()))
                        .flatMap(route -> route.routers().stream())
                        .noneMatch(router -> router.scheme() == own.scheme() && router.priority() > own.priority()))
                .map(RejectedHostClaimHandler::above);
    }

    /**
     * Returns routers that refuse the clients of the local-only names of this node's less protected copies.
     *
     * @param containers this node's containers, by the keys of their routes
     */
    Stream<HopConfig.Closed> ownLocalNames(Map<String, RouteContainer> containers) {
        return ownRefusals()
                .filter(RejectedHostNameClaim::isLessProtected)
                .flatMap(refusal ->
                        Stream.ofNullable(containers.get(refusal.claim().id())))
                .flatMap(container -> container.localNames().stream())
                .map(RejectedHostClaimHandler::above);
    }

    private Stream<RejectedHostNameClaim> ownRefusals() {
        return refused.stream()
                .filter(refusal ->
                        refusal.claim().node().equals(self) && !refusal.claim().isPassthrough());
    }

    private static HopConfig.Closed above(HopConfig.Closed label) {
        return new HopConfig.Closed(
                label.host(),
                label.rule(),
                label.scheme(),
                Math.clamp(label.priority() + 1L, Integer.MIN_VALUE, Integer.MAX_VALUE));
    }

    private boolean wouldBeOpened(RouteClaim claim) {
        return claim.isProtected()
                && !claim.requests().all()
                && !claim.node().equals(self)
                && routes.stream()
                        .map(FleetWideRoute::route)
                        .noneMatch(route -> route.host().equals(claim.host())
                                && route.rule().equals(claim.requests().rule()));
    }

    private static Stream<HopConfig.Closed> closed(RouteClaim claim) {
        return claim.requests().priorities().entrySet().stream()
                .map(variant -> new HopConfig.Closed(
                        claim.host(), claim.requests().rule(), variant.getKey(), variant.getValue()));
    }

    /** Returns this node's routes that the other nodes do not serve because the name belongs to another node. */
    public Stream<LocalOnlyRouter> localOnly(List<NodeRoute> own) {
        return refused.stream()
                .filter(refusal ->
                        refusal.claim().node().equals(self) && refusal.kind() != RejectedHostNameClaim.Kind.WRITTEN)
                .flatMap(refusal -> own.stream()
                        .filter(route -> route.gone().isEmpty()
                                && route.host().equals(refusal.claim().host())
                                && route.rule()
                                        .equals(refusal.claim().requests().rule()))
                        .map(route -> new LocalOnlyRouter(
                                route.router(),
                                TraefikRuleRedactor.of(route.rule()),
                                refusal.reason(),
                                List.of(route.host().text()),
                                List.of(),
                                false)));
    }
}
