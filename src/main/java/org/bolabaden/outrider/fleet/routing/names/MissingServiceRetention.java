package org.bolabaden.outrider.fleet.routing.names;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.fleet.missing.MissingService;
import org.bolabaden.outrider.fleet.missing.MissingServices;
import org.bolabaden.outrider.fleet.missing.StoredRouteClaimKey;
import org.bolabaden.outrider.fleet.routing.reports.FleetRouteClaims;

/** Keeps the names that are down in the {@link RequestedHostsAndPorts}, and takes those out that were removed or forgotten. Pure. */
public record MissingServiceRetention(MissingServices gone, FleetRouteClaims claims) {

    /** Returns the rows of the running containers, corrected for the gone ones. */
    public Stream<RequestedHostOrPort> among(Stream<RequestedHostOrPort> running) {
        Set<String> ended = gone.all().stream()
                .filter(MissingService::isEnded)
                .flatMap(this::rows)
                .map(MissingServiceRetention::request)
                .collect(Collectors.toSet());
        List<RequestedHostOrPort> wanted =
                running.filter(row -> !ended.contains(request(row))).toList();
        Set<String> known =
                wanted.stream().map(MissingServiceRetention::request).collect(Collectors.toSet());
        return Stream.concat(
                wanted.stream(),
                gone.all().stream()
                        .filter(MissingService::isDown)
                        .flatMap(this::rows)
                        .filter(row -> !known.contains(request(row))));
    }

    private static String request(RequestedHostOrPort row) {
        return row.node() + " " + row.host() + " " + row.port() + " " + row.asker();
    }

    private Stream<RequestedHostOrPort> rows(MissingService one) {
        StoredRouteClaimKey name = one.name();
        RequestedHostOrPort.Source source =
                switch (name.kind()) {
                    case ROUTE -> RequestedHostOrPort.Source.HTTP_ROUTER;
                    case PASSED -> RequestedHostOrPort.Source.TCP_ROUTER;
                    case OWN_LABEL -> RequestedHostOrPort.Source.OWN_LABEL;
                };
        String asker = name.kind() == StoredRouteClaimKey.Kind.OWN_LABEL ? name.host() : name.asker();
        return ports(one)
                .map(port -> new RequestedHostOrPort(
                        name.hasHost() ? name.host() : "",
                        port,
                        source,
                        Optional.of(one.node()),
                        asker,
                        Optional.empty()));
    }

    private Stream<Integer> ports(MissingService one) {
        StoredRouteClaimKey name = one.name();
        if (name.port() > 0) {
            return Stream.of(name.port());
        }
        String id = name.id();
        return claims.all().stream()
                .filter(claim -> claim.node().equals(one.node()) && claim.id().equals(id))
                .findFirst()
                .map(ContainerRequestedHosts::ports)
                .orElseGet(() -> Stream.of(RequestedHostsAndPorts.HTTP, RequestedHostsAndPorts.HTTPS));
    }
}
