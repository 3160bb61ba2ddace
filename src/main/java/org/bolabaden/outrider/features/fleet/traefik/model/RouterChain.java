package org.bolabaden.outrider.features.fleet.traefik.model;

import java.util.List;
import java.util.stream.Stream;

/**
 * One path that a request can take from an entry point to a server, or to a mirror of it.
 *
 * @param routers the root router, then its child, and so on
 * @param steps the middlewares in the order in which the request passes them, each chain replaced by its parts
 * @param services the last router's service, then the one that it hands the request to, and so on; empty if the router
 *     has none
 */
public record RouterChain(List<Router> routers, List<Step> steps, List<TraefikService> services) {
    /** The kind of element that lists a middleware. */
    public enum Source {
        ENTRY_POINT,
        ROUTER,
        SERVICE
    }

    /**
     * One middleware that a request passes.
     *
     * @param owner the name of the entry point, router or service that lists it
     * @param listedAs the full name in that list: the middleware's own, or that of the outermost chain around it
     */
    public record Step(Middleware middleware, Source source, String owner, String listedAs) {}

    /** The middlewares in the order in which the request passes them. */
    public List<Middleware> middlewares() {
        return steps.stream().map(Step::middleware).toList();
    }

    RouterChain with(Router router) {
        return new RouterChain(plus(routers, List.of(router)), steps, services);
    }

    RouterChain with(List<Step> more) {
        return new RouterChain(routers, plus(steps, more), services);
    }

    RouterChain with(TraefikService service) {
        return new RouterChain(routers, steps, plus(services, List.of(service)));
    }

    private static <T> List<T> plus(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
