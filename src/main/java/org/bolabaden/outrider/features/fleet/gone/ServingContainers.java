package org.bolabaden.outrider.features.fleet.gone;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughName;

/**
 * The containers that run and get clients, on all nodes. Pure.
 *
 * @param byPlace by their host, or by their port if they have no host
 * @param services the services that they serve
 */
record ServingContainers(Map<String, List<RouteClaimOutcome>> byPlace, Set<ServiceName> services) {

    static ServingContainers of(List<RouteClaimOutcome> serving) {
        return new ServingContainers(
                serving.stream().collect(Collectors.groupingBy(copy -> place(copy.name()))),
                serving.stream().flatMap(copy -> copy.service().stream()).collect(Collectors.toSet()));
    }

    private static String place(RouteClaimKey key) {
        return key.hasHost() ? key.host() : "port " + key.port();
    }

    /**
     * Returns true if another container takes what the gone one has served.
     *
     * @param outcome the gone container's claim; empty if its node has dropped it
     */
    boolean replace(RouteClaimKey gone, Optional<RouteClaimOutcome> outcome) {
        return byPlace.getOrDefault(place(gone), List.of()).stream().anyMatch(other -> replaces(other, gone, outcome));
    }

    /** A container for the whole host does not replace one for a path, whose clients want another application. */
    private static boolean replaces(RouteClaimOutcome other, RouteClaimKey gone, Optional<RouteClaimOutcome> outcome) {
        if (gone.kind() == RouteClaimKey.Kind.ROUTE && other.name().kind() == RouteClaimKey.Kind.ROUTE) {
            return outcome.map(own -> own.claim().hasRuleOf(other.claim()) || (own.whole() && other.whole()))
                    .orElseGet(() -> other.whole() || other.name().equals(gone));
        }
        return port(gone) == port(other.name());
    }

    private static int port(RouteClaimKey key) {
        return key.port() == 0 ? PassthroughName.CLIENTS : key.port();
    }
}
