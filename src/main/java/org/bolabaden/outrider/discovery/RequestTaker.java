package org.bolabaden.outrider.discovery;

import org.bolabaden.outrider.registry.ServiceName;

/** The service or router that gets a request at this node. */
public sealed interface RequestTaker {
    /** The request goes to a service, which is discovered or written in services.yaml. */
    record OfService(ServiceName name) implements RequestTaker {}

    /**
     * A router that leads to no service of Outrider's.
     *
     * @param told which router that is and why, as the rest of a sentence that begins with the request
     */
    record OtherRouter(String told) implements RequestTaker {}
}
