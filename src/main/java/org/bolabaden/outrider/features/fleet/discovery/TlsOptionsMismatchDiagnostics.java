package org.bolabaden.outrider.features.fleet.discovery;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughName;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.discovery.routes.WildcardRouter;
import org.bolabaden.outrider.features.fleet.traefik.model.TlsOptions;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;

/** Finds the shared hosts that do not have one set of TLS options at all nodes. Pure. */
record TlsOptionsMismatchDiagnostics(NodeName self, Map<NodeName, NodeRoutes> routesByNode, Instant now) {

    private record Use(String host, NodeName node, String options) {}

    Stream<Cause> all() {
        List<Use> uses = new TreeMap<>(routesByNode)
                .entrySet().stream()
                        .flatMap(node -> uses(node.getKey(), node.getValue()))
                        .toList();
        Set<String> withOptions = uses.stream()
                .filter(use -> !use.options.equals(TlsOptions.DEFAULT))
                .map(Use::host)
                .collect(Collectors.toSet());
        routesByNode.values().forEach(node -> withOptions.addAll(node.closed()));
        return Stream.of(
                        grouped(uses.stream().filter(use -> withOptions.contains(use.host)), Use::host)
                                .flatMap(host -> differing(host).stream()),
                        grouped(uses.stream().filter(this::isMissingHere), Use::options)
                                .map(this::missing),
                        underWildcards())
                .flatMap(Function.identity());
    }

    /**
     * Traefik gives a connection to a wildcard router before any TCP router, so this node cannot pass such a host
     * through.
     */
    private Stream<Cause> underWildcards() {
        NodeRoutes own = routesByNode.get(self);
        if (own == null) {
            return Stream.empty();
        }
        return routesByNode.values().stream()
                .flatMap(node -> node.passthrough().claims().stream())
                .filter(route -> route.kind() == PassthroughRoute.Kind.CLIENT_CERTIFICATE
                        && route.state() != PassthroughRoute.State.OWN
                        && route.name().port() == PassthroughName.CLIENTS)
                .map(route -> route.name().host())
                .filter(host -> !own.closed().contains(host))
                .distinct()
                .sorted()
                .flatMap(host -> own.capabilities().stream()
                        .flatMap(capabilities -> capabilities.wildcards().stream())
                        .filter(router -> router.endsTlsByWildcard(host))
                        .limit(1)
                        .map(router -> underWildcard(host, router)));
    }

    private Cause underWildcard(String host, WildcardRouter wildcard) {
        return Cause.of(
                CauseKind.TLS_OPTIONS,
                host + " " + self,
                self + " cannot ask for the client certificates of " + host,
                "the wildcard of the router " + wildcard.router()
                        + " also matches that host, so this node refuses its requests",
                "Write that wildcard with HostRegexp, or give " + host + " a name outside it.");
    }

    /** A node of the first release does not report its routes' options. */
    private static Stream<Use> uses(NodeName node, NodeRoutes routes) {
        return routes.routes().stream()
                .filter(route -> route.gone().isEmpty())
                .flatMap(route -> route.variant(EntryPointScheme.HTTPS).stream()
                        .map(router -> new Use(route.host().text(), node, router.tlsOptions())))
                .filter(use -> !use.options.isEmpty());
    }

    private static Stream<List<Use>> grouped(Stream<Use> uses, Function<Use, String> by) {
        return uses.distinct().collect(Collectors.groupingBy(by, TreeMap::new, Collectors.toList())).values().stream();
    }

    private Optional<Cause> differing(List<Use> shared) {
        String host = shared.getFirst().host;
        List<Use> all = Stream.concat(
                        shared.stream(),
                        routesByNode.entrySet().stream()
                                .filter(node -> node.getValue().closed().contains(host))
                                .map(Map.Entry::getKey)
                                .sorted()
                                .map(node -> new Use(host, node, "options that may ask for a client certificate")))
                .toList();
        if (all.stream().map(Use::options).distinct().count() == 1) {
            return Optional.empty();
        }
        return Optional.of(Cause.of(
                CauseKind.TLS_OPTIONS,
                host,
                "the routers for " + host + " have different TLS options",
                all.stream()
                        .map(use -> use.node + " has " + use.options)
                        .collect(Collectors.joining(", ", "", "; Traefik applies one set of options to a host")),
                "Give all routers for " + host + " the same tls.options, on all nodes."));
    }

    private boolean isMissingHere(Use use) {
        return !use.options.equals(TlsOptions.DEFAULT)
                && Optional.ofNullable(routesByNode.get(self))
                        .flatMap(NodeRoutes::capabilities)
                        .filter(capabilities -> !capabilities.tlsOptions().contains(use.options))
                        .isPresent();
    }

    private Cause missing(List<Use> uses) {
        Use first = uses.getFirst();
        long more = uses.stream().map(Use::host).distinct().count() - 1;
        return Cause.of(
                CauseKind.TLS_OPTIONS,
                first.options,
                self + " serves " + first.host + (more > 0 ? " and " + more + " more" : "")
                        + " without the TLS options " + first.options,
                "no file in Traefik's directory on " + self + " defines these options the way " + first.node + " does",
                "Copy the definition of " + first.options + " from " + first.node + " to " + self + ".");
    }
}
