package org.bolabaden.outrider.fleet.discovery.passthrough;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.DiscoveryRules;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.ownership.FleetExposure;
import org.bolabaden.outrider.support.names.PrivateNames;

/** Says which owners of a passthrough name only private clients may reach by this node. Pure. */
public record PrivatePassthroughNames(FleetExposure exposure, DiscoveryRules rules) {
    static PrivatePassthroughNames unreported(NodeName self) {
        return new PrivatePassthroughNames(new FleetExposure(self, Map.of(), List.of(), false), DiscoveryRules.ALL);
    }

    boolean isWithheld(PassthroughOwner owner) {
        PassthroughName name = owner.route().name();
        boolean further =
                name.port() != PassthroughName.CLIENTS && !owner.route().internal();
        return exposure.withholds(owner.node(), name.host())
                || (further && exposure.isFurtherPortClosed(owner.node(), name.host(), rules));
    }

    /** Returns the IP allowlist of the router that leads to the owner; empty if it admits all clients. */
    List<String> allowedTo(PassthroughOwner owner) {
        return isWithheld(owner) ? exposure.privateClients() : List.of();
    }

    /**
     * Leaves out the withheld owners of a name that has a public copy too, so that the name stays public. All stay if
     * the fleet chooses one copy, or if even the copies of public nodes may be withheld.
     */
    List<PassthroughOwner> usable(Optional<PassthroughRoute> own, List<PassthroughOwner> others) {
        List<PassthroughOwner> open =
                others.stream().filter(other -> !isWithheld(other)).toList();
        boolean staysPublic =
                own.isPresent() || open.stream().anyMatch(other -> other.route().isShared());
        boolean needsAll = Stream.concat(own.stream(), others.stream().map(PassthroughOwner::route))
                .anyMatch(route -> route.copyPolicy().takesTurns()
                        || route.copyPolicy().isSingle()
                        || route.name().port() != PassthroughName.CLIENTS
                        || PrivateNames.isPrivateName(route.name().host()));
        return staysPublic && !needsAll ? open : others;
    }
}
