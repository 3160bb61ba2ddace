package org.bolabaden.outrider.features.outputs.render.model;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.routes.DiscoveredRoute;
import org.bolabaden.outrider.core.config.routes.HopBackendNames;
import org.bolabaden.outrider.core.config.routes.HopConfig;
import org.bolabaden.outrider.core.config.routes.HopRouterSettings;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.plan.ServerPlan;
import org.bolabaden.outrider.core.plan.ServerStateChangeOptions.Order;
import org.bolabaden.outrider.core.plan.ServicePlan;

/**
 * The router that spreads the clients of this node's busy copy over all copies. It takes only requests that have made
 * no hop. So what comes back to this node, and what another node sends, goes to the label's router, and is never passed
 * on because a copy is busy.
 *
 * @param priority above that of the label; 0: the route has no such router
 * @param to the destination that Traefik names to HAProxy; empty: the hop is by headers
 * @param urls where Traefik sends the requests: to HAProxy, or on the hop by headers to the nodes of all copies
 */
@RegisterForReflection
public record SpilloverRouter(int priority, String to, List<String> urls) {
    static final SpilloverRouter NONE = new SpilloverRouter(0, "", List.of());

    public SpilloverRouter {
        urls = List.copyOf(urls);
    }

    static SpilloverRouter of(HopConfig hopConfig, ServicePlan plan, DiscoveredRoute route, HopRouterSettings router) {
        ServiceName service = plan.service().name();
        Optional<HopConfig.Target> back = hopConfig.returnPath(service, router.scheme());
        if (back.isEmpty() || !plan.options().shared()) {
            return NONE;
        }
        List<ServerPlan> serving = plan.servers().stream()
                .filter(server -> server.serving() && !server.is(Order.SERVE_AS_IF_UP))
                .toList();
        List<ServerPlan> copies = serving.stream()
                .filter(server -> router.edges().containsKey(server.backend().node()))
                .toList();
        if (copies.isEmpty()
                || serving.stream().noneMatch(server -> server.backend().local())) {
            return NONE;
        }
        int priority = router.above().orElseThrow();
        if (router.hopKind() == HopRouterSettings.HopKind.HEADERS) {
            Stream<URI> there = copies.stream()
                    .map(copy -> Objects.requireNonNull(
                            router.edges().get(copy.backend().node())));
            return new SpilloverRouter(
                    priority,
                    "",
                    Stream.concat(Stream.of(back.get().edge()), there)
                            .map(edge -> HopRouterFactory.written(edge, route.http2()))
                            .toList());
        }
        // Until HAProxy has loaded the route's backend, a copy's node serves.
        String meanwhile = HopBackendNames.ofNode(copies.getFirst().backend().node(), router.scheme(), route.http2());
        return hopConfig
                .listener()
                .map(listener -> new SpilloverRouter(
                        priority,
                        HopBackendNames.request(
                                listener.key(), meanwhile, HopBackendNames.ofShare(service, router.scheme())),
                        List.of(listener.url().toString())))
                .orElse(NONE);
    }

    /** Describes the router without {@link #to}, which contains the secret key of the PROXY hop. */
    @Override
    public String toString() {
        return "spillover router that sends excess traffic to " + urls;
    }
}
