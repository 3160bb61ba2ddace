package org.bolabaden.outrider.simulation.routing;

import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.routes.HopBackendNames;
import org.bolabaden.outrider.core.config.routes.HopHeaders;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.traefik.model.HostToRegexpRewriter;
import org.bolabaden.outrider.features.fleet.traefik.model.LabelConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.Middleware;
import org.bolabaden.outrider.features.fleet.traefik.model.Protocol;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfigTree;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikService;
import org.bolabaden.outrider.features.outputs.render.model.HopModel;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Follows a request through the configurations that the proxies have loaded. Where a proxy may choose, among servers or
 * among routers of one priority, every choice is followed.
 */
final class SimulatedRequests {

    private static final String ENTRY_POINT = "websecure";
    private static final int HTTPS = 443;

    // Three nodes may pass a connection through, and each of two hops may start such a chain anew.
    private static final int LONGEST_TRAIL = 12;

    private final SimulatedFleet fleet;

    /** A container that a request has reached, and the nodes that it entered before. */
    record Arrival(Instance container, List<NodeName> trail) {}

    SimulatedRequests(SimulatedFleet fleet) {
        this.fleet = fleet;
    }

    /** Returns the containers that a request may reach from this node. */
    List<Arrival> of(Machine entry, Request request) {
        return connect(entry, entry, request).toList();
    }

    /** Returns the containers that a connection to {@link Image#PORT} may reach from this node. */
    List<Arrival> ofPort(Machine entry) {
        return entry.inHaproxy().rendered().ready().stream()
                .flatMap(server -> published(entry, fleet.at(server.host()), server.port(), List.of(entry.name)))
                .toList();
    }

    /**
     * Traefik gives a connection to the HTTP routers if one names its host, and else to the TCP routers if one takes
     * it.
     */
    private Stream<Arrival> connect(Machine from, Machine at, Request sent) {
        if (!at.on || !fleet.reaches(from, at)) {
            return Stream.empty();
        }
        Request request = sent.entering(at.name);
        if (request.trail().size() > LONGEST_TRAIL) {
            throw new BrokenRule(RoutingRule.NO_LOOP, "a request goes round: " + request.trail());
        }
        List<Router> https = listening(at.traefik().http());
        Set<Optional<String>> options = https.stream()
                .filter(SimulatedRequests::namesTheHost)
                .map(Router::tlsOptions)
                .collect(Collectors.toSet());
        List<Router> tcp = options.isEmpty() ? highest(listening(at.traefik().tcp()), request) : List.of();
        if (!tcp.isEmpty()) {
            return tcp.stream().flatMap(router -> serve(at, router, request));
        }
        // If the routers of a host differ in their TLS options, Traefik applies its default ones.
        boolean asksForCertificate = options.equals(Set.of(Optional.of("staff@file")));
        return asksForCertificate && !request.certificate()
                ? Stream.empty()
                : highest(https, request).stream().flatMap(router -> serve(at, router, request));
    }

    private static List<Router> listening(TraefikConfig.Routing routing) {
        return routing.routers().values().stream()
                .filter(router ->
                        router.entryPoints().isEmpty() || router.entryPoints().contains(ENTRY_POINT))
                .filter(router -> router.tlsOptions().isPresent())
                .toList();
    }

    /** Goes by the text, as Traefik does. {@link Router#rule} turns Outrider's patterns back into names. */
    private static boolean namesTheHost(Router router) {
        return HostToRegexpRewriter.in(router.ruleText()).contains(Image.HOST);
    }

    private static List<Router> highest(List<Router> routers, Request request) {
        List<Router> taking = routers.stream()
                .filter(router -> request.matches(router.rule().orElseThrow()))
                .toList();
        int priority = taking.stream().mapToInt(Router::priority).max().orElse(0);
        return taking.stream().filter(router -> router.priority() == priority).toList();
    }

    private Stream<Arrival> serve(Machine at, Router router, Request request) {
        TraefikConfig.Routing routing = at.traefik().of(router.protocol());
        Optional<Request> passed = Optional.of(request);
        for (String name : router.middlewares()) {
            Middleware middleware = Objects.requireNonNull(routing.middlewares().get(name), name);
            passed = passed.flatMap(before -> through(middleware, before));
        }
        if (passed.isEmpty() || router.service().endsWith("@internal")) {
            return Stream.empty();
        }
        if (router.provider().equals(LabelConfigParser.PROVIDER)) {
            return at.containers().stream()
                    .filter(one -> router.name().startsWith(one.image().containerName() + "@"))
                    .map(one -> new Arrival(one, request.trail()));
        }
        Request sent = passed.get();
        return servers(routing, router.service())
                .distinct()
                .flatMap(server -> router.protocol() == Protocol.TCP
                        ? connect(at, fleet.at(URI.create("tcp://" + server).getHost()), sent)
                        : forward(at, URI.create(server), sent));
    }

    private static Optional<Request> through(Middleware middleware, Request request) {
        TraefikConfigTree settings = middleware.settings();
        return switch (middleware.type()) {
            case "basicauth" -> Optional.of(request).filter(Request::login);
            case "ipallowlist" ->
                Optional.of(request)
                        .filter(one -> one.isFrom(settings.at("sourceRange").texts()));
            case "headers" -> Optional.of(withHeaders(request, settings.at("customRequestHeaders")));
            case "retry", "redirectregex" -> Optional.of(request);
            default -> throw new IllegalStateException("the simulation does not know " + middleware);
        };
    }

    private static Request withHeaders(Request request, TraefikConfigTree headers) {
        Request changed = request;
        for (String name : headers.keys()) {
            changed = changed.with(name, headers.at(name).text());
        }
        return changed;
    }

    private static Stream<String> servers(TraefikConfig.Routing routing, String name) {
        TraefikService service = Objects.requireNonNull(routing.services().get(name), name);
        return Stream.concat(
                service.servers().stream(), service.children().stream().flatMap(child -> servers(routing, child)));
    }

    private Stream<Arrival> forward(Machine from, URI server, Request request) {
        if (request.header(HopBackendNames.HEADER).isPresent()) {
            return byProxyHop(from, request);
        }
        if (server.getHost().equals("127.0.0.1")) {
            // A service without a container has a placeholder there, at which nothing listens.
            return Stream.empty();
        }
        Machine to = fleet.at(server.getHost());
        return Endpoint.of(server).port() == HTTPS
                ? connect(from, to, request.sentFrom(from.address))
                : published(from, to, server.getPort(), request.trail());
    }

    /** HAProxy sends the request to the named pool while that has a server, and else to the named node. */
    private Stream<Arrival> byProxyHop(Machine from, Request request) {
        HopModel hop = from.inHaproxy().rendered().hop();
        String[] named = request.header(HopBackendNames.HEADER).orElseThrow().split("/", -1);
        List<Machine> pool = reachable(from, hop.pools(), named[2].endsWith(":") ? named[2] + Image.HOST : named[2]);
        Request sent = request.sentFrom(request.source())
                .with(HopBackendNames.HEADER, "")
                .with(HopHeaders.FOR, Image.HOST)
                .with(HopHeaders.SECRET, hop.mark());
        return (pool.isEmpty() ? reachable(from, hop.direct(), named[1]) : pool)
                .stream().flatMap(to -> connect(from, to, sent));
    }

    private List<Machine> reachable(Machine from, List<HopModel.Backend> backends, String name) {
        return backends.stream()
                .filter(backend -> backend.name().equals(name))
                .flatMap(backend -> backend.servers().stream())
                .filter(server -> server.weight() > 0)
                .map(server -> fleet.at(server.name()))
                .filter(to -> fleet.reaches(from, to))
                .toList();
    }

    private Stream<Arrival> published(Machine from, Machine to, int port, List<NodeName> trail) {
        return to.containers().stream()
                .filter(one -> one.image().publishedPort() == port && fleet.reaches(from, to))
                .map(one -> new Arrival(one, trail));
    }
}
