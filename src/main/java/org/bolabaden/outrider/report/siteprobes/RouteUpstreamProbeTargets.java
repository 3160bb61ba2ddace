package org.bolabaden.outrider.report.siteprobes;

import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * The application at the end of a way, as far as this node can ask it.
 *
 * @param name equal for all ways that end at the same containers; empty if this node repeats no request at rest
 * @param containers the request for each of this node's containers, which goes round the proxy
 * @param logins the login servers before it
 * @param frontPage the request for a second opinion, where a health path may pass while visitors fail
 */
record RouteUpstreamProbeTargets(
        String name,
        List<SiteProbe> containers,
        List<Endpoint> logins,
        Optional<SiteProbe> frontPage,
        RouteGuards guards) {
    static final RouteUpstreamProbeTargets UNKNOWN =
            new RouteUpstreamProbeTargets("", List.of(), List.of(), Optional.empty());

    /** Creates an application without guards before it. */
    RouteUpstreamProbeTargets(
            String name, List<SiteProbe> containers, List<Endpoint> logins, Optional<SiteProbe> frontPage) {
        this(name, containers, logins, frontPage, RouteGuards.NONE);
    }

    RouteUpstreamProbeTargets withRequestsOf(RouteUpstreamProbeTargets other) {
        return new RouteUpstreamProbeTargets(name, other.containers, other.logins, other.frontPage, guards);
    }

    RouteUpstreamProbeTargets behind(RouteGuards others) {
        return new RouteUpstreamProbeTargets(name, containers, logins, frontPage, others);
    }

    RouteUpstreamProbeTargets with(List<SiteProbe> others) {
        return new RouteUpstreamProbeTargets(name, others, logins, frontPage, guards);
    }
}
