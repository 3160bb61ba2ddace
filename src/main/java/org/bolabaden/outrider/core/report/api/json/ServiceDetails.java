package org.bolabaden.outrider.core.report.api.json;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.drain.DrainId;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.support.events.SiteRequestPathFault;

/** What the fleet adds to the services and drains of the API. */
public interface ServiceDetails {
    /**
     * What a backend's own node says of it.
     *
     * @param containers the containers behind it
     * @param faults the faults that this node has found in any of its containers
     * @param ejection why it has ejected the backend
     */
    record OfOwner(
            List<ServiceJson.Container> containers, List<SiteRequestPathFault> faults, Optional<String> ejection) {}

    /** Returns the present word of each backend's node, for one response of the API. */
    Function<Backend, OfOwner> owners();

    /** Returns true if the backend's node reports no fault of it, or of the proxies there. */
    boolean servesItsNode(Backend backend);

    /** Returns what Docker says of each service's copies that have crashed and are no backends any more, by node. */
    Map<ServiceName, Map<String, String>> crashedCopies(Plan plan);

    /**
     * Returns the service that would get a request for this host and path.
     *
     * @throws NotFoundException if a router without a service gets it
     */
    Optional<ServiceName> taker(String requested);

    /** Returns the end of a message that tells what asks for the host in vain; empty if there is nothing to tell. */
    String refusals(String requested);

    /**
     * Returns the drain's state on each other node.
     *
     * @param closed the site that it closes for maintenance
     */
    List<DrainsJson.DrainThere> onPeers(DrainId drain, Optional<Service> closed);

    /** Returns how the operator reaches a closed site's application past the proxies. */
    Optional<String> bypass(Service closed);
}
