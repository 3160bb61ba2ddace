package org.bolabaden.outrider.core.config.routes;

import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.support.names.ClaimedHost;

/**
 * The HTTPS requests that must enter the fleet at another node, whose entry point has access control that this node's
 * lacks. They go there by the PROXY hop, and are refused without it.
 *
 * @param middlewares the names of the middlewares at that entry point
 */
public record EntryPointDetour(NodeName via, List<String> middlewares, List<Requests> requests) {

    /**
     * The requests for one site.
     *
     * @param rule in the syntax of Traefik 3
     * @param tlsOptions the host's TLS options, if they are not those of the entry point
     */
    public record Requests(ClaimedHost host, String rule, Optional<String> tlsOptions) {}

    /** Says what is different. */
    public String reason(NodeName self) {
        return "the HTTPS entry point of " + self + " lacks the access control of that of " + via + ", which has "
                + String.join(", ", middlewares);
    }

    public String remedy() {
        return "Run 'sudo outrider apply' on the node that has the right traefik.yml. If the access control is only for"
                + " some sites, attach it to their routers instead.";
    }
}
