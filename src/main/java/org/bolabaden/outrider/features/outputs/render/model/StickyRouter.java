package org.bolabaden.outrider.features.outputs.render.model;

import io.quarkus.runtime.annotations.RegisterForReflection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.routes.DiscoveredRoute;
import org.bolabaden.outrider.core.config.routes.HopBackendNames;
import org.bolabaden.outrider.core.config.routes.HopConfig;
import org.bolabaden.outrider.core.config.routes.HopRouterSettings;

/**
 * The router that keeps the clients of a sticky route with their copy, on a node whose own copy serves.
 *
 * <p>The label's cookie names a container by its address, which may be the same on each node. So a second cookie names
 * the node. Clients with this node's cookie go straight to the label's router, and this router hands all others to
 * HAProxy. HAProxy sends them to the node of their cookie, or else back to this node's Traefik, and then sets the
 * cookie. Either way the request passes the labels of the container that gets it.
 *
 * @param priority above that of the label
 * @param ownCookie name and value of this node's cookie
 * @param to the destination that Traefik names to HAProxy; empty: the route has no such router
 */
@RegisterForReflection
public record StickyRouter(int priority, String ownCookie, String to) {
    static final StickyRouter NONE = new StickyRouter(0, "", "");

    static StickyRouter of(
            HopConfig.Listener listener, Service service, DiscoveredRoute route, HopRouterSettings router) {
        if (!isNeeded(route, router) || !listener.leadsBack(router)) {
            return NONE;
        }
        // Until HAProxy has loaded the route's backend, a copy's node serves.
        String meanwhile =
                HopBackendNames.ofNode(router.edges().keySet().iterator().next(), router.scheme(), route.http2());
        return listener.own(router.scheme())
                .map(own -> new StickyRouter(
                        router.above().getAsInt(),
                        HopModelFactory.cookieName(service, route, router) + "="
                                + HopModelFactory.cookieValue(own, route.http2()),
                        HopBackendNames.request(
                                listener.key(),
                                meanwhile,
                                HopBackendNames.ofSessions(service.name(), router.scheme()))))
                .orElse(NONE);
    }

    /** Returns true if the route is sticky, and copies on other nodes may have sessions. */
    static boolean isNeeded(DiscoveredRoute route, HopRouterSettings router) {
        return route.sticky()
                && !route.copyPolicy().takesTurns()
                && router.hopKind() == HopRouterSettings.HopKind.PROXY_POOL;
    }

    /** Describes the router without {@link #to}, which contains the secret key of the PROXY hop. */
    @Override
    public String toString() {
        return "clients without " + ownCookie;
    }
}
