package org.bolabaden.outrider.features.fleet.routing.names;

import java.util.Optional;
import org.bolabaden.outrider.core.config.values.NodeName;

/**
 * One request for a name or a port: a row of the {@link RequestedNames}.
 *
 * @param host a host name or a wildcard, in lower case; empty if every connection at the port is asked for
 * @param port the port at which clients arrive. 443 and 80 stand for the entry points for clients, whichever ports they
 *     have. It is 0 for a router that listens nowhere
 * @param node the node whose container or file asks; empty for services.yaml, which all nodes share
 * @param requester the name of the service, router, entry point or container
 * @param refusal why the request is not served, in the words of the program that refused it; empty if it was not
 *     refused
 */
public record RequestedName(
        String host, int port, Source source, Optional<NodeName> node, String requester, Optional<String> refusal) {

    /** What asks for a name. */
    public enum Source {
        SERVICES_YAML("the service"),
        HTTP_ROUTER("the router"),
        TCP_ROUTER("the TCP router"),
        TLS_DOMAINS("tls.domains of"),
        OWN_LABEL("the container");

        private final String description;

        Source(String description) {
            this.description = description;
        }
    }

    /** Describes the request for the user: {@code the router shop@docker on node1}. */
    public String description() {
        return source.description + " " + requester
                + node.map(name -> " on " + name).orElse("");
    }
}
