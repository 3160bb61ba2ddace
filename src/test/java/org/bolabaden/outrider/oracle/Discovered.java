package org.bolabaden.outrider.oracle;

import com.fasterxml.jackson.databind.JsonNode;
import org.bolabaden.outrider.endtoend.rig.FleetNode;

/**
 * What a node says at {@code /api/v1/discovered}. The oracle reads it only to know when a fleet has settled, and takes
 * no excuse from it.
 */
record Discovered(JsonNode response) {
    static Discovered at(FleetNode node) {
        return new Discovered(node.outrider().json("/api/v1/discovered"));
    }

    /** Whether the node has heard of that host, and will not pass its requests on. */
    boolean refuses(String host) {
        return response.path("unserved")
                .valueStream()
                .anyMatch(entry -> entry.path("host").asText().equals(host));
    }

    /** Whether the node uses the PROXY hop to the owner's entry point for that scheme. */
    boolean goesByProxy(FleetNode owner, String scheme) {
        return response.path("hops")
                .valueStream()
                .anyMatch(hop -> hop.path("node").asText().equals(owner.name())
                        && hop.path("scheme").asText().equals(scheme)
                        && hop.path("way").asText().equals("proxy"));
    }
}
