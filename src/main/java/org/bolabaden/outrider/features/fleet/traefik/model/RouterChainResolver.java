package org.bolabaden.outrider.features.fleet.traefik.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.fleet.traefik.model.RouterChain.Source;
import org.bolabaden.outrider.features.fleet.traefik.model.RouterChain.Step;

/**
 * Follows a request from an entry point through routers, their children, chains of middlewares and services.
 *
 * <p>The work is bounded. What is missing, nested too deep or beyond the bounds appears as an unknown middleware or
 * service, and is never left out silently.
 */
public final class RouterChainResolver {
    private static final int MAX_DEPTH = 10;
    private static final int MAX_CHAINS = 100;
    private static final int MAX_PATHS = 1_000;

    private final TraefikConfig config;
    private final Map<String, List<Router>> children = new HashMap<>();

    /** Indexes the child routers: make one resolver for all routers of a configuration. */
    public RouterChainResolver(TraefikConfig config) {
        this.config = config;
        config.http()
                .routers()
                .values()
                .forEach(router -> router.parentRefs()
                        .forEach(parent -> children.computeIfAbsent(parent, first -> new ArrayList<>())
                                .add(router)));
    }

    /**
     * Returns every path through child routers, middlewares and services that this router's requests can take from an
     * entry point; at least one. Disabled child routers are included.
     *
     * @param entryPoint its name; one that the configuration does not have adds no middlewares
     */
    public List<RouterChain> chainsOf(Router root, String entryPoint) {
        EntryPoint known = config.entryPoints().get(entryPoint);
        List<String> defaults = known != null && root.protocol() == Protocol.HTTP
                ? known.middlewares().stream().map(root::qualify).toList()
                : List.of();
        List<String> listed = root.middlewares();
        // The API has put the entry point's middlewares in front of the router's own.
        boolean included = Collections.indexOfSubList(listed, defaults) == 0;
        RouterChain start =
                new RouterChain(List.of(), steps(root.protocol(), defaults, Source.ENTRY_POINT, entryPoint), List.of());
        List<RouterChain> found = new ArrayList<>();
        follow(start, root, included ? listed.subList(defaults.size(), listed.size()) : listed, found);
        return List.copyOf(found);
    }

    private void follow(RouterChain before, Router router, List<String> middlewares, List<RouterChain> found) {
        RouterChain chain =
                before.with(router).with(steps(router.protocol(), middlewares, Source.ROUTER, router.name()));
        List<Router> next =
                router.protocol() == Protocol.HTTP ? children.getOrDefault(router.name(), List.of()) : List.of();
        if (!router.service().isEmpty()) {
            follow(chain, router.protocol(), router.service(), found);
        } else if (next.isEmpty()) {
            found.add(chain);
        }
        for (Router child : next) {
            if (chain.routers().size() >= MAX_DEPTH || found.size() >= MAX_PATHS) {
                found.add(chain.with(List.of(new Step(
                        Middleware.unknown(Protocol.HTTP, child.name()), Source.ROUTER, router.name(), child.name()))));
                return;
            }
            follow(chain, child, child.middlewares(), found);
        }
    }

    private void follow(RouterChain before, Protocol protocol, String name, List<RouterChain> found) {
        TraefikService service = config.of(protocol).services().get(name);
        if (service == null) {
            found.add(before.with(TraefikService.unknown(protocol, name)));
            return;
        }
        if (before.services().size() >= MAX_DEPTH || found.size() >= MAX_PATHS) {
            // Stop at the limit of depth or of paths. The rest may have middlewares, so an unknown middleware stands
            // for them.
            found.add(before.with(TraefikService.unknown(protocol, name))
                    .with(List.of(new Step(Middleware.unknown(protocol, name), Source.SERVICE, name, name))));
            return;
        }
        RouterChain chain = before.with(service).with(steps(protocol, service.middlewares(), Source.SERVICE, name));
        List<String> next = service.children();
        if (next.isEmpty()) {
            found.add(chain);
        }
        next.forEach(child -> follow(chain, protocol, child, found));
    }

    private List<Step> steps(Protocol protocol, List<String> names, Source source, String owner) {
        return names.stream()
                .flatMap(name -> flatten(protocol, config.of(protocol).middlewares(), List.of(name)).stream()
                        .map(middleware -> new Step(middleware, source, owner, name)))
                .toList();
    }

    /**
     * The middlewares with these full names in order, each chain replaced by its parts.
     *
     * @param defined by full name
     */
    public static List<Middleware> flatten(Protocol protocol, Map<String, Middleware> defined, List<String> names) {
        return names.stream()
                .flatMap(name -> new Flattening(protocol, defined).of(name, 0))
                .toList();
    }

    /**
     * Expands chain middlewares into their parts. It counts the expansions to limit them, since chains that list each
     * other several times grow exponentially.
     */
    private static final class Flattening {
        private final Protocol protocol;
        private final Map<String, Middleware> defined;
        private int opened;

        Flattening(Protocol protocol, Map<String, Middleware> defined) {
            this.protocol = protocol;
            this.defined = defined;
        }

        Stream<Middleware> of(String name, int depth) {
            Middleware middleware = defined.getOrDefault(name, Middleware.unknown(protocol, name));
            if (!middleware.type().equals("chain")) {
                return Stream.of(middleware);
            }
            if (depth >= MAX_DEPTH || ++opened > MAX_CHAINS) {
                return Stream.of(Middleware.unknown(protocol, name));
            }
            return middleware.settings().at("middlewares").texts().stream()
                    .flatMap(part -> of(middleware.qualify(part), depth + 1));
        }
    }
}
