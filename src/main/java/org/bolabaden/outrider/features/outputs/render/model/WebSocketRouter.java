package org.bolabaden.outrider.features.outputs.render.model;

import io.quarkus.runtime.annotations.RegisterForReflection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.routes.HopBackendNames;
import org.bolabaden.outrider.core.config.routes.HopConfig;
import org.bolabaden.outrider.core.config.routes.HopRouterSettings;

/**
 * The router that hands the WebSockets for this node's own {@code one-at-a-time} copy to HAProxy, which can end them
 * when the turn passes. They come back as from another node, with the client's address, and then pass the label's
 * router.
 *
 * @param priority above that of the label
 * @param url HAProxy's listener
 * @param to the destination that Traefik names to HAProxy; empty: the route has no such router
 */
@RegisterForReflection
public record WebSocketRouter(int priority, String url, String to) {
    static final WebSocketRouter NONE = new WebSocketRouter(0, "", "");

    static WebSocketRouter of(HopConfig hopConfig, Service service, HopRouterSettings router) {
        return hopConfig
                .listener()
                .filter(listener -> service.copyPolicy().standsIn() && listener.leadsBack(router))
                .flatMap(listener -> listener.own(router.scheme())
                        .map(own -> new WebSocketRouter(
                                router.above().getAsInt(),
                                listener.url().toString(),
                                HopBackendNames.request(
                                        listener.key(),
                                        HopBackendNames.ofNode(own.node(), own.scheme(), false),
                                        HopBackendNames.ofWebSockets(service.name(), own.scheme())))))
                .orElse(NONE);
    }

    /** Describes the router without {@link #to}, which contains the secret key of the PROXY hop. */
    @Override
    public String toString() {
        return "WebSockets to " + url;
    }
}
