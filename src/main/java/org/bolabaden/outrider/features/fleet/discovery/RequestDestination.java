package org.bolabaden.outrider.features.fleet.discovery;

import org.bolabaden.outrider.core.config.values.ServiceName;

/** The service or router that gets a request at this node. */
public sealed interface RequestDestination {
    /** The request goes to a service, which is discovered or written in services.yaml. */
    record OfService(ServiceName name) implements RequestDestination {}

    /**
     * The request goes to a Traefik router that leads to none of Outrider's services.
     *
     * @param description which router that is and why, worded to follow the request in a sentence for the user
     */
    record OtherRouter(String description) implements RequestDestination {}
}
