package org.bolabaden.outrider.apply.render.model;

import io.quarkus.runtime.annotations.RegisterForReflection;
import org.bolabaden.outrider.config.registry.Service;
import org.bolabaden.outrider.config.registry.routes.DiscoveredRoute;
import org.bolabaden.outrider.config.registry.routes.HopRouterSettings;
import org.bolabaden.outrider.config.registry.routes.HopBackendNames;
import org.bolabaden.outrider.config.registry.routes.HopConfig;

/**
 * The router that keeps the visitors of a sticky route with their twin, on a node whose own twin serves.
 *
 * <p>The label's cookie names a container by its address, which may be the same on each node. So a second cookie names the node.
 * Visitors with this node's cookie go straight to the label's router, and this router hands all others to HAProxy. HAProxy sends
 * them to the node of their cookie, or else back to this node's Traefik, and then sets the cookie. Either way the request passes the
 * labels of the container that gets it.
 *
 * @param priority above that of the label
 * @param ownCookie name and value of this node's cookie
 * @param to the destination that Traefik names to HAProxy; empty: the route has no such router
 */
@RegisterForReflection
public record StickyRouter(int priority, String ownCookie, String to) {
    static final StickyRouter NONE = new StickyRouter(0, "", "");

    static StickyRouter of(
            HopConfig.Listener listener,
            Service service,
            DiscoveredRoute route,
            HopRouterSettings variant) {
        if (!isNeeded(route, variant) || variant.above().isEmpty()) {
            return NONE;
        }
        // Until HAProxy has loaded the route's backend, a twin's node serves.
        String meanwhile = HopBackendNames.ofNode(
                variant.edges().keySet().iterator().next(), variant.scheme(), route.http2());
        return listener.own(variant.scheme())
                .map(own -> new StickyRouter(
                        variant.above().getAsInt(),
                        HopModelFactory.cookieName(service, route, variant) + "="
                                + HopModelFactory.cookieValue(own, route.http2()),
                        HopBackendNames.request(
                                listener.key(),
                                meanwhile,
                                HopBackendNames.ofSessions(service.name(), variant.scheme()))))
                .orElse(NONE);
    }

    /** Returns true if the route is sticky, and twins on other nodes may have sessions. */
    static boolean isNeeded(DiscoveredRoute route, HopRouterSettings variant) {
        return route.sticky()
                && !route.copies().takesTurns()
                && variant.hopKind() == HopRouterSettings.HopKind.PROXY_POOL;
    }

    /** Describes the router without {@link #to}, which contains the secret key of the PROXY hop. */
    @Override
    public String toString() {
        return "clients without " + ownCookie;
    }
}
