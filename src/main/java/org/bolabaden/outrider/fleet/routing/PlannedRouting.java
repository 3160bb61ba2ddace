package org.bolabaden.outrider.fleet.routing;

import java.util.List;
import org.bolabaden.outrider.fleet.discovery.passthrough.PassedName;
import org.bolabaden.outrider.fleet.traefik.OwnFiles;

/**
 * The part of a routing decision that travels in the plan, beside the services.
 *
 * @param files the small files that are to lie beside the rendered ones
 * @param passed what this node does with the connections for each passed name
 * @param awaitsNodes true if neither this process nor an earlier one has heard a peer, or if a peer's name is not resolved yet. A file
 *     that is rendered now would lack that peer's routes
 */
public record PlannedRouting(OwnFiles files, List<PassedName> passed, boolean awaitsNodes) {

    /** The routing of a plan that is made from files alone. */
    public static final PlannedRouting NONE = new PlannedRouting(OwnFiles.NONE, List.of(), false);
}
