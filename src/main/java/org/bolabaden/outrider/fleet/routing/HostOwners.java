package org.bolabaden.outrider.fleet.routing;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.NodeName;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.fleet.discovery.offers.NodeOffers;
import org.bolabaden.outrider.fleet.discovery.offers.OfferedRoute;
import org.bolabaden.outrider.fleet.discovery.services.RouteClaims;
import org.bolabaden.outrider.fleet.docker.PublishedHosts;
import org.bolabaden.outrider.fleet.docker.PublishedService;
import org.bolabaden.outrider.fleet.ownership.Claim;
import org.bolabaden.outrider.fleet.ownership.NameOwners;
import org.bolabaden.outrider.fleet.ownership.NodeStates;
import org.bolabaden.outrider.fleet.ownership.Ownership;

/**
 * The owners of all host names that containers ask for, by Traefik's labels or by {@code outrider.http}. Pure, and equal on all nodes
 * that have the same offers.
 *
 * @param routes the route behind each claim by Traefik's labels
 */
public record HostOwners(Map<Claim, OfferedRoute> routes, Ownership ownership) {

    /**
     * Lets the claims of both kinds compete.
     *
     * @param files the registry of services.yaml
     */
    public static HostOwners of(
            Registry files,
            Map<NodeName, NodeOffers> offers,
            Map<NodeName, List<PublishedService>> containers,
            NodeStates nodes,
            Instant now) {
        Map<Claim, OfferedRoute> routes = RouteClaims.of(offers, now);
        List<Claim> claims = Stream.concat(routes.keySet().stream(), PublishedHosts.claims(containers))
                .toList();
        return new HostOwners(routes, new NameOwners(files, nodes).of(claims));
    }
}
