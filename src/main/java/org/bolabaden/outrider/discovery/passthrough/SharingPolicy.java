package org.bolabaden.outrider.discovery.passthrough;

import java.util.Optional;
import org.bolabaden.outrider.traefik.model.EntryPoint;
import org.bolabaden.outrider.traefik.model.Router;

/** The decisions that passed names have in common with all other routes. */
public interface SharingPolicy {
    /** Why the host is each node's own; empty: it is not. */
    Optional<String> whyOwn(String host);

    /** Whether no other node can stand in for the TLS of that HTTP router. */
    boolean needsOwnersTls(Router router);

    /** Why an entry point does not take the PROXY protocol from all other nodes, with the remedy; empty: it does. */
    Optional<String> whyUntrusted(EntryPoint entryPoint);

    /** Whether Outrider writes files into this node's Traefik. */
    boolean writesRouters();
}
