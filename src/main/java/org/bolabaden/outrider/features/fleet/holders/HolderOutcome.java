package org.bolabaden.outrider.features.fleet.holders;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.ServiceTurn;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.ownership.ClaimedPlace;

/** What the holders mean for the later steps of the routing: who is refused, and whose turn it is. Immutable. */
public record HolderOutcome(Map<ClaimedPlace, Decision> byPlace) {
    /** The state in which no place has a holder. */
    public static final HolderOutcome NONE = new HolderOutcome(Map.of());

    /**
     * The decision on one place.
     *
     * @param service the name that a port's service has had; empty if it has had none
     * @param turn empty if the copies are a pool, or each node goes by its own checks
     * @param order the nodes with a running copy, in the order in which they get the turn
     */
    public record Decision(
            CopyPolicy copyPolicy,
            String service,
            Map<ApplicationCopyId, Refused> refused,
            Optional<ServiceTurn> turn,
            List<NodeName> order) {}

    /**
     * Why a container gets no clients.
     *
     * @param secondCopy true if it is a copy of the holder's application
     */
    public record Refused(boolean secondCopy, String reason) {}

    /** Returns a copy in which these places have no copy in turn. */
    HolderOutcome closing(Set<ClaimedPlace> places, String why) {
        Map<ClaimedPlace, Decision> all = new HashMap<>(byPlace);
        places.forEach(place -> all.computeIfPresent(
                place,
                (_, open) -> new Decision(
                        open.copyPolicy, open.service, open.refused, Optional.of(ServiceTurn.none(why)), open.order)));
        return new HolderOutcome(all);
    }

    public Optional<Decision> at(ClaimedPlace place) {
        return Optional.ofNullable(byPlace.get(place));
    }

    public Optional<Refused> refusal(ClaimedPlace place, ApplicationCopyId id) {
        return at(place).map(decision -> decision.refused().get(id));
    }
}
