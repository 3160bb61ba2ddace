package org.bolabaden.outrider.features.fleet.routing.names;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.fleet.gone.GoneService;
import org.bolabaden.outrider.features.fleet.gone.GoneServices;
import org.bolabaden.outrider.features.fleet.gone.RouteClaimKey;
import org.bolabaden.outrider.features.fleet.reports.FleetRouteClaims;

/**
 * Keeps the names that are down in the {@link RequestedNames}, and takes those out that were removed or forgotten.
 * Pure.
 */
public record GoneNameRetention(GoneServices gone, FleetRouteClaims claims) {

    /** Returns the rows of the running containers, corrected for the gone ones. */
    public Stream<RequestedName> among(Stream<RequestedName> running) {
        Set<String> ended = gone.all().stream()
                .filter(GoneService::isEnded)
                .flatMap(this::rows)
                .map(GoneNameRetention::request)
                .collect(Collectors.toSet());
        List<RequestedName> kept =
                running.filter(row -> !ended.contains(request(row))).toList();
        Set<String> known = kept.stream().map(GoneNameRetention::request).collect(Collectors.toSet());
        return Stream.concat(
                kept.stream(),
                gone.all().stream()
                        .filter(GoneService::isDown)
                        .flatMap(this::rows)
                        .filter(row -> !known.contains(request(row))));
    }

    private static String request(RequestedName row) {
        return row.node() + " " + row.host() + " " + row.port() + " " + row.requester();
    }

    private Stream<RequestedName> rows(GoneService one) {
        RouteClaimKey key = one.name();
        RequestedName.Source source = switch (key.kind()) {
            case ROUTE -> RequestedName.Source.HTTP_ROUTER;
            case PASSED -> RequestedName.Source.TCP_ROUTER;
            case OWN_LABEL -> RequestedName.Source.OWN_LABEL;
        };
        String requester = key.kind() == RouteClaimKey.Kind.OWN_LABEL ? key.host() : key.requester();
        return ports(one)
                .map(port -> new RequestedName(
                        key.hasHost() ? key.host() : "",
                        port,
                        source,
                        Optional.of(one.node()),
                        requester,
                        Optional.empty()));
    }

    private Stream<Integer> ports(GoneService one) {
        RouteClaimKey key = one.name();
        if (key.port() > 0) {
            return Stream.of(key.port());
        }
        String id = key.id();
        return claims.all().stream()
                .filter(claim -> claim.node().equals(one.node()) && claim.id().equals(id))
                .findFirst()
                .map(ContainerRequestedHosts::ports)
                .orElseGet(() -> Stream.of(RequestedNames.HTTP, RequestedNames.HTTPS));
    }
}
