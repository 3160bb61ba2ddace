package org.bolabaden.outrider.features.frontdoor.checks;

import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * The application at the end of a request path, as far as this node can ask it.
 *
 * @param name equal for all request paths that end at the same containers; empty if this node repeats no request at
 *     rest
 * @param containers the request for each of this node's containers, which goes round the proxy
 * @param authServers the auth servers before it
 * @param frontPage the request for a second opinion, where a health path may pass while clients fail
 */
record PathApplication(
        String name,
        List<FrontDoorProbe> containers,
        List<Endpoint> authServers,
        Optional<FrontDoorProbe> frontPage,
        PathAccessControl accessControl) {
    static final PathApplication UNKNOWN = new PathApplication("", List.of(), List.of(), Optional.empty());

    /** Creates an application without access control before it. */
    PathApplication(
            String name,
            List<FrontDoorProbe> containers,
            List<Endpoint> authServers,
            Optional<FrontDoorProbe> frontPage) {
        this(name, containers, authServers, frontPage, PathAccessControl.NONE);
    }

    PathApplication withRequestsOf(PathApplication other) {
        return new PathApplication(name, other.containers, other.authServers, other.frontPage, accessControl);
    }

    PathApplication behind(PathAccessControl others) {
        return new PathApplication(name, containers, authServers, frontPage, others);
    }

    PathApplication with(List<FrontDoorProbe> others) {
        return new PathApplication(name, others, authServers, frontPage, accessControl);
    }
}
