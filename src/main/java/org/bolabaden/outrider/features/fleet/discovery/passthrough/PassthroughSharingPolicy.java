package org.bolabaden.outrider.features.fleet.discovery.passthrough;

import java.util.Optional;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.features.fleet.traefik.model.EntryPoint;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;

/** The rules for sharing HTTP routes with other nodes that also apply to TLS connections that are passed through. */
public interface PassthroughSharingPolicy {
    /** Returns why each node keeps the host to itself; empty if the host is shared. */
    Optional<String> whyOwn(String host);

    /** Returns true if no other node can terminate the TLS of that HTTP router in the owner's place. */
    boolean needsOwnersTls(Router router);

    /** Why an entry point does not take the PROXY protocol from all other nodes, with the remedy; empty if it does. */
    Optional<String> whyUntrusted(EntryPoint entryPoint);

    /** Whether Outrider writes files into this node's Traefik. */
    boolean writesRouters();

    /** Returns what this node's labels say about copies of the host on other nodes. */
    CopyPolicy copyPolicy(String host);
}
