package org.bolabaden.outrider.features.fleet.discovery.services;

import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.routes.HopConfig;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes.UnsharedRouter;
import org.bolabaden.outrider.features.fleet.discovery.routes.OwnerRouter;

/**
 * Finds the requests that this node must refuse because they belong to a router that another node does not share. On
 * one host that router would get them, perhaps to refuse them. Here they would fall to a lower router, such as the open
 * one for the rest of the host. Pure.
 */
record PeerOnlyRouterDenyRules(NodeName self, FleetRoutersForHostName host) {

    Stream<HopConfig.Closed> closed() {
        return Stream.concat(
                        Stream.of(EntryPointScheme.values())
                                .flatMap(scheme -> refused(scheme).map(router -> closed(router, scheme))),
                        withTlsOptions().map(router -> closed(router, EntryPointScheme.HTTPS)))
                .distinct();
    }

    /**
     * Returns the routers that count even below a catch-all, since their TLS options may keep it away from the host.
     */
    private Stream<UnsharedRouter> withTlsOptions() {
        boolean needed = host.wildcards().stream().anyMatch(TcpRouterHosts::servesHttps)
                && host.allRoutes().noneMatch(TcpRouterHosts::servesHttps)
                && host.tlsOptionsForeignTo(self).isPresent();
        return needed
                ? host.allLocalOnly()
                        .filter(router -> TcpRouterHosts.servesHttps(router)
                                && !router.rule().isEmpty())
                : Stream.empty();
    }

    /**
     * Returns the unshared routers of other nodes whose requests this node must refuse for that scheme, because they
     * would otherwise fall to a router of lower priority.
     */
    Stream<UnsharedRouter> refused(EntryPointScheme scheme) {
        if (isEachNodesOwn()) {
            return Stream.empty();
        }
        return host.localOnly().entrySet().stream()
                .filter(one -> !one.getKey().equals(self))
                .flatMap(one -> one.getValue().stream()
                        .filter(router ->
                                !router.rule().isEmpty() && router.schemes().contains(scheme))
                        .filter(router -> !getsAllRequests(one.getKey(), router, scheme)))
                .filter(router -> hasRouterBelow(router, scheme) && !isCovered(router, scheme));
    }

    /**
     * Returns true if no node shares the host and this node has an unshared router for it too, as with its dashboard. A
     * catch-all does not count.
     */
    private boolean isEachNodesOwn() {
        return host.routes().isEmpty()
                && host.localOnlyOf(self).stream()
                        .anyMatch(router -> host.wildcards().stream()
                                .noneMatch(wildcard -> wildcard.priority() == router.priority()));
    }

    /**
     * Returns true if this node forwards the requests for {@code shadow}, an unshared router of {@code node}, to that
     * node anyway, and so need not refuse them. That holds if only that node shares routes for the host, one of them
     * covers the whole host, and no unshared router here ranks between that route and {@code shadow}.
     */
    private boolean getsAllRequests(NodeName node, UnsharedRouter shadow, EntryPointScheme scheme) {
        return host.routes().keySet().equals(Set.of(node))
                && host.routesOf(node).stream()
                        .filter(route -> route.whole() && route.gone().isEmpty())
                        .flatMap(route -> route.variant(scheme).stream())
                        .anyMatch(whole -> unshared(scheme)
                                .noneMatch(priority -> priority >= whole.priority() && priority < shadow.priority()));
    }

    private boolean hasRouterBelow(UnsharedRouter shadow, EntryPointScheme scheme) {
        IntStream shared = host.allRoutes()
                .flatMap(route -> route.variant(scheme).stream())
                .mapToInt(OwnerRouter::priority);
        return shadow.priority() > RouterPriorityArithmetic.PATTERNS
                || IntStream.concat(shared, unshared(scheme)).anyMatch(priority -> priority < shadow.priority());
    }

    /** The priorities of this node's routers that are not shared. */
    private IntStream unshared(EntryPointScheme scheme) {
        return Stream.concat(host.localOnlyOf(self).stream(), host.wildcards().stream())
                .filter(router -> router.schemes().contains(scheme))
                .mapToInt(UnsharedRouter::priority);
    }

    /**
     * Returns true if this node need not refuse the requests for {@code shadow}, another node's unshared router,
     * because a router with the same rule takes them here.
     *
     * <p>That router needs at least the priority of {@code shadow}. For an unshared router of this node, other than a
     * catch-all, it is enough that no other rule ranks between the two. A removed route counts only if all routes of
     * the host are removed, since its requests would fall to a remaining one.
     */
    private boolean isCovered(UnsharedRouter shadow, EntryPointScheme scheme) {
        boolean allGone = host.allRoutes().allMatch(route -> route.gone().isPresent());
        return host.allRoutes()
                        .filter(route -> route.rule().equals(shadow.rule()))
                        .filter(route -> allGone || route.gone().isEmpty())
                        .anyMatch(route -> route.variant(scheme)
                                .filter(router -> router.priority() >= shadow.priority())
                                .isPresent())
                || Stream.concat(host.localOnlyOf(self).stream(), host.wildcards().stream())
                        .anyMatch(router -> router.rule().equals(shadow.rule())
                                && router.schemes().contains(scheme)
                                && (router.priority() >= shadow.priority()
                                        || (!host.wildcards().contains(router)
                                                && !isOutranked(router, shadow, scheme))));
    }

    /**
     * Returns true if a router with a different rule ranks between this node's router {@code own} and the other node's
     * router {@code shadow}. It could then take requests that are meant for {@code shadow}.
     */
    private boolean isOutranked(UnsharedRouter own, UnsharedRouter shadow, EntryPointScheme scheme) {
        IntStream shared = host.allRoutes()
                .filter(route -> !route.rule().equals(own.rule()))
                .flatMap(route -> route.variant(scheme).stream())
                .mapToInt(OwnerRouter::priority);
        IntStream unshared = Stream.concat(host.localOnlyOf(self).stream(), host.wildcards().stream())
                .filter(router ->
                        router.schemes().contains(scheme) && !router.rule().equals(own.rule()))
                .mapToInt(UnsharedRouter::priority);
        return IntStream.concat(shared, unshared)
                .anyMatch(priority -> priority >= own.priority() && priority < shadow.priority());
    }

    private HopConfig.Closed closed(UnsharedRouter router, EntryPointScheme scheme) {
        int priority = RouterPriorities.of(self, scheme, host).standingIn(router.priority());
        return new HopConfig.Closed(router.host(), router.rule(), scheme, priority);
    }
}
