package org.bolabaden.outrider.discovery;

import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.registry.DiscoveryRules;
import org.bolabaden.outrider.registry.HostName;
import org.bolabaden.outrider.registry.NodeName;
import org.bolabaden.outrider.traefik.model.ChainResolver;
import org.bolabaden.outrider.traefik.model.Middleware;
import org.bolabaden.outrider.traefik.model.Protocol;
import org.bolabaden.outrider.traefik.model.Reach;
import org.bolabaden.outrider.traefik.model.Router;
import org.bolabaden.outrider.traefik.model.Rule;
import org.bolabaden.outrider.traefik.model.TraefikConfig;
import org.bolabaden.outrider.traefik.model.TraefikService;

/**
 * Says of each router that a Traefik has whether the other nodes can serve it too, and if not, why. Pure.
 *
 * @param self this node: what has its name is its own
 * @param names what services.yaml says of them
 * @param nodes where requests of other nodes come from
 */
record OfferRules(NodeName self, DiscoveryRules names, NodeAddresses nodes) {

    /**
     * What came of it.
     *
     * @param offered by host and router
     * @param home the others
     * @param closed hosts that no other node may answer for
     * @param containers behind a login, by the keys of their routes
     */
    record Judged(List<OfferedRoute> offered, List<AtHome> home, Set<String> closed, Map<String, URI> containers) {
        /** Keys of the routes that work here, and are for this node alone. */
        Set<String> kept() {
            Set<String> keys = home.stream()
                    .flatMap(one -> one.hosts().stream().map(host -> host + " " + one.router()))
                    .collect(Collectors.toSet());
            offered.forEach(route -> keys.remove(route.key()));
            return keys;
        }
    }

    /** Thrown for a router that stays at home; the message is the reason. */
    private static final class StaysException extends Exception {
        private static final long serialVersionUID = 1L;

        StaysException(String reason) {
            super(reason);
        }
    }

    Judged judge(TraefikConfig contents, NodeEdge edge, Instant now) {
        Map<String, OfferedRoute> offered = new LinkedHashMap<>();
        List<AtHome> home = new ArrayList<>();
        Set<String> closed = new TreeSet<>();
        List<AddressGuard> guards = new ArrayList<>();
        Map<String, URI> containers = new HashMap<>();
        ChainResolver chains = new ChainResolver(contents);
        for (Router router : contents.http().routers().values()) {
            try {
                Rule reach = reach(router);
                if (router.hasOwnTlsOptions()) {
                    closed.addAll(reach.hosts());
                }
                for (String host : hosts(router, reach)) {
                    Optional<String> own = ownName(host);
                    if (own.isPresent()) {
                        home.add(new AtHome(
                                router.shortName(), router.ruleText(), own.get(), List.of(host), router.priority()));
                        continue;
                    }
                    OfferedRoute route = route(router, reach, host, contents, passed(router, chains), edge, now);
                    offered.merge(host + " " + route.rule(), route, OfferRules::both);
                    Optional.ofNullable(contents.http().services().get(router.service()))
                            .flatMap(TraefikService::firstServer)
                            .filter(container -> route.login())
                            .ifPresent(container -> containers.put(route.key(), container));
                }
            } catch (StaysException reason) {
                boolean serves = router.enabled() && isAtEdge(router, edge);
                home.add(new AtHome(
                        router.shortName(),
                        router.ruleText(),
                        String.valueOf(reason.getMessage()),
                        serves ? named(router) : List.of(),
                        router.priority()));
                if (serves) {
                    AddressGuard.of(router, passed(router, chains), nodes).ifPresent(guards::add);
                }
            }
        }
        List<OfferedRoute> open = new ArrayList<>();
        for (OfferedRoute route : offered.values()) {
            beside(route.host(), closed, guards)
                    .ifPresentOrElse(
                            reason -> home.add(new AtHome(
                                    route.router(), route.rule(), reason, List.of(route.host()), route.priority())),
                            () -> open.add(route));
        }
        return new Judged(open, home, closed, containers);
    }

    private static List<String> named(Router router) {
        return router.rule().map(rule -> List.copyOf(rule.hosts())).orElse(List.of());
    }

    /** The middlewares of all passages that begin at the router. */
    private static List<Middleware> passed(Router router, ChainResolver chains) {
        return router.entryPoints().stream()
                .flatMap(entryPoint -> chains.passages(router, entryPoint).stream())
                .flatMap(passage -> passage.middlewares().stream())
                .distinct()
                .toList();
    }

    private static boolean isAtEdge(Router router, NodeEdge edge) {
        return Stream.of(edge.names().secure(), edge.names().plain())
                .flatMap(Optional::stream)
                .anyMatch(router.entryPoints()::contains);
    }

    /** Why another router of this node keeps all of that host at home; empty: none does. */
    private static Optional<String> beside(String host, Set<String> closed, List<AddressGuard> guards) {
        if (closed.contains(host)) {
            return Optional.of("another router for " + host + " has TLS options of its own");
        }
        return guards.stream()
                .filter(guard -> guard.mayTake(host))
                .findFirst()
                .map(guard ->
                        "the router " + guard.router().name() + " lets in the nodes' addresses, and so whoever comes"
                                + " by another node, expected addresses without those of the nodes");
    }

    /** One for HTTPS and one for HTTP are one route; of two of a kind Traefik takes the one with the higher priority. */
    private static OfferedRoute both(OfferedRoute one, OfferedRoute other) {
        if (one.secure() == other.secure()) {
            return one.priority() >= other.priority() ? one : other;
        }
        return one.secure() ? one.withPlain(other) : other.withPlain(one);
    }

    private static Rule reach(Router router) throws StaysException {
        if (!router.enabled()) {
            throw new StaysException("Traefik found a mistake in it, and does not serve it");
        }
        if (router.service().endsWith("@internal")) {
            throw new StaysException("it leads to Traefik's own service " + router.service());
        }
        return router.rule()
                .orElseThrow(() -> new StaysException(
                        "its rule cannot be read: " + router.ruleFault().orElse("")));
    }

    private Set<String> hosts(Router router, Rule reach) throws StaysException {
        if (router.hasOwnTlsOptions()) {
            throw new StaysException("it has TLS options of its own ("
                    + router.tlsOptions().orElse("") + "), which other nodes cannot ask of visitors");
        }
        Set<String> hosts = reach.hosts();
        if (hosts.isEmpty() || reach.reachOfAnyHost() != Reach.NOTHING) {
            throw new StaysException("its rule names no host that all its requests are for");
        }
        if (reach.usesClientIp()) {
            throw new StaysException("its rule asks for the visitor's address, and would see that of another node");
        }
        if (hosts.stream().allMatch(host -> ownName(host).isPresent())) {
            throw new StaysException(ownName(hosts.iterator().next()).orElseThrow());
        }
        return hosts;
    }

    /** Why that name is for this node alone; the other names of its rule are shared all the same. */
    private Optional<String> ownName(String host) {
        if (!isFull(host)) {
            return Optional.of(host + " is no full host name");
        }
        if (isOwn(host)) {
            return Optional.of(host + " has this node's name in it");
        }
        return names.takes(host)
                ? Optional.empty()
                : Optional.of("discovery.names in services.yaml leaves " + host + " to each node");
    }

    static boolean isFull(String host) {
        return host.indexOf('.') > 0
                && HostName.isValid(host)
                && !HostName.isAddress(host)
                && Character.isLetterOrDigit(host.charAt(0));
    }

    /** {@code dozzle.node1.example.org} and {@code node1.example.org}, but not all of a domain that a node is called. */
    private boolean isOwn(String host) {
        String name = self.value().toLowerCase(Locale.ROOT);
        List<String> labels = List.of(name.split("\\.", -1));
        boolean isDomain = labels.size() == 2;
        return !isDomain
                && !HostName.isAddress(name)
                && List.of(host.split("\\.", -1)).contains(labels.getFirst());
    }

    private OfferedRoute route(
            Router router,
            Rule reach,
            String host,
            TraefikConfig contents,
            List<Middleware> passed,
            NodeEdge edge,
            Instant now)
            throws StaysException {
        boolean tls = router.tlsOptions().isPresent();
        Optional<String> entryPoint = tls ? edge.names().secure() : edge.names().plain();
        if (entryPoint.filter(router.entryPoints()::contains).isEmpty()) {
            throw new StaysException("it listens at " + String.join(", ", router.entryPoints())
                    + (tls ? " with TLS" : " without TLS") + ", where other nodes do not ask"
                    + entryPoint.map(name -> ", expected " + name).orElse(""));
        }

        TraefikService target = contents.http()
                .services()
                .getOrDefault(router.service(), TraefikService.unknown(Protocol.HTTP, router.service()));
        Rule rule = reach.restrictedTo(host);
        OfferedRoute route = new OfferedRoute(
                router.shortName(),
                router.service().replaceFirst("@.*", ""),
                target.port(),
                rule.text(),
                host,
                rule instanceof Rule.Matcher,
                rule.examplePath(host).orElse("/"),
                router.priority(),
                tls,
                !tls || edge.names().redirects(),
                passed.stream()
                        .anyMatch(one -> one.guards() && AddressList.of(one).isEmpty()),
                allowed(passed),
                target.h2c(),
                target.sticky(),
                now,
                Optional.empty());
        if (!OffersJson.canBe(route)) {
            throw new StaysException("other nodes cannot take over its rule, expected printable ASCII and regular"
                    + " expressions that Traefik knows");
        }
        return route;
    }

    /** What the other nodes have to look at in this one's place. */
    private List<String> allowed(List<Middleware> passed) throws StaysException {
        List<AddressList> lists = AddressList.seeingNodes(passed, nodes);
        if (lists.isEmpty()) {
            return List.of();
        }
        if (lists.stream().anyMatch(AddressList::readsForwarded)) {
            throw new StaysException("its list of addresses would take another node for the visitor who comes by it,"
                    + " expected the nodes' addresses in ipStrategy.excludedIPs, and no depth");
        }
        if (lists.size() > 1) {
            throw new StaysException("it lets in addresses by more than one list");
        }
        if (!nodes.areAllIn(lists.getFirst().ranges())) {
            throw new StaysException("the addresses that it lets in leave out other nodes, expected their addresses in"
                    + " nodes: of services.yaml and in its list");
        }
        return lists.getFirst().ranges();
    }
}
