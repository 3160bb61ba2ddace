package org.bolabaden.outrider.features.fleet.gone;

import java.util.Optional;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.features.fleet.ownership.RouteClaim;

/**
 * A claim, with what the routing has decided about it.
 *
 * @param refused whether another container has the name
 * @param service the service that it is a backend of; empty if it is of none
 */
public record RouteClaimOutcome(RouteClaim claim, boolean refused, Optional<ServiceName> service) {

    public RouteClaimKey name() {
        return RouteClaimKey.of(claim);
    }

    String copy() {
        return GoneService.copyOf(claim.node(), claim.id());
    }

    boolean whole() {
        return claim.requests().whole();
    }
}
