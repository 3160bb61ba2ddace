package org.bolabaden.outrider.features.outputs.render.model;

import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.ServiceTurn;
import org.bolabaden.outrider.core.config.routes.DiscoveredRoute;
import org.bolabaden.outrider.core.config.routes.HopBackendNames;
import org.bolabaden.outrider.core.config.routes.HopConfig;
import org.bolabaden.outrider.core.config.routes.HopRouterSettings;
import org.bolabaden.outrider.core.config.routes.HopSecret;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.ServerPlan;
import org.bolabaden.outrider.core.plan.ServerStateChangeOptions.Order;
import org.bolabaden.outrider.core.plan.ServicePlan;
import org.bolabaden.outrider.features.fleet.gone.GoneServices;
import org.bolabaden.outrider.features.fleet.routing.PlannedRouting;
import org.bolabaden.outrider.support.observe.KeyedMemoizer;

/** Derives from a plan the Traefik routers that forward the requests of discovered routes to other nodes. Pure. */
final class HopRouterFactory {
    private static final int FEW = 100;
    private static final int NAMES_IN_A_ROUTER = 50;

    private final HopConfig hopConfig;
    private final NodeSettings.Traefik traefik;
    private final Set<String> takenNames;
    private final HostMatcherSyntaxSelector syntax;
    private final GoneServices gone;
    private final Map<ServiceName, NodeName> heldAt = new HashMap<>();

    /**
     * A router before it is joined with others.
     *
     * @param form what it has in common with those that it may be joined with; empty if it must stay alone
     */
    record Made(HopRouter router, Optional<HopRouter> form) {}

    private HopRouterFactory(Plan plan, NodeSettings.Traefik traefik, RouterCoexistenceRules beside) {
        this.hopConfig = plan.hopConfig();
        this.gone = PlannedRouting.of(plan).gone();
        this.traefik = traefik;
        this.takenNames = beside.takenNames();
        this.syntax = beside.syntax();
        plan.holds().forEach(hold -> hold.held().forEach(service -> heldAt.put(service, hold.by())));
    }

    /**
     * Makes the routers of all discovered services.
     *
     * <p>Traefik builds every router anew at each change. With three routers for each of a thousand names that takes
     * more than a second, and with fifty names in a router a tenth of that. So if there are many names, those that go
     * the same way share their routers. On the hop by headers they also share the connections, which are made with the
     * first one's server name.
     *
     * @param beside what the user's routers mean for these
     * @param last the routers of the last call, which the services that have not changed keep
     */
    static List<HopRouter> of(
            Plan plan,
            NodeSettings.Traefik traefik,
            RouterCoexistenceRules beside,
            KeyedMemoizer<ServiceName, List<Made>> last) {
        HopRouterFactory factory = new HopRouterFactory(plan, traefik, beside);
        List<ServicePlan> discovered = plan.services().values().stream()
                .filter(service -> service.service().route().isPresent())
                .toList();
        // With a certificate resolver, hosts do not share routers: it would order one certificate for all hosts of a
        // router.
        boolean many = traefik.certificateResolver().isEmpty() && discovered.size() > FEW;
        List<HopRouter> all = new ArrayList<>();
        Map<HopRouter, List<HopRouter>> alike = new LinkedHashMap<>();
        last.begin(List.of(
                many,
                factory.hopConfig,
                factory.gone.dead(),
                factory.gone.unanswered(),
                traefik,
                factory.takenNames,
                factory.syntax));
        for (ServicePlan service : discovered) {
            for (Made made : last.of(
                    service.service().name(),
                    List.of(service, factory.holder(service)),
                    () -> factory.routers(service, many))) {
                made.form()
                        .map(form -> alike.computeIfAbsent(form, _ -> new ArrayList<>()))
                        .orElse(all)
                        .add(made.router());
            }
        }
        alike.values()
                .forEach(routers -> routers.stream()
                        .gather(Gatherers.windowFixed(NAMES_IN_A_ROUTER))
                        .map(HopRouterFactory::joined)
                        .forEach(all::add));
        return all;
    }

    private List<Made> routers(ServicePlan service, boolean joins) {
        DiscoveredRoute route = service.service().route().orElseThrow();
        return route.routers().stream()
                .flatMap(hopRouter -> router(service, route, hopRouter)
                        .map(router -> new Made(
                                router,
                                joins && isOrdinary(service, route, hopRouter)
                                        ? Optional.of(router.as("", "", List.of(), ""))
                                        : Optional.empty()))
                        .stream())
                .toList();
    }

    /**
     * Returns true if a route may share its routers with others: it takes a whole host and lets in every client. A
     * drained route keeps its own router, since Outrider looks that up by name to confirm the drain.
     */
    private static boolean isOrdinary(ServicePlan plan, DiscoveredRoute route, HopRouterSettings router) {
        return route.rule().equals("Host(`" + route.host() + "`)")
                && !router.requirements().matter()
                && router.guard().isEmpty()
                && router.except().isEmpty()
                && !route.sticky()
                && !(plan.service().hasLocal() && plan.service().copyPolicy().standsIn())
                && !plan.options().countedApart()
                && !plan.options().shared()
                && !(plan.service().hasLocal() && isPassedOver(plan))
                && (router.hopKind() != HopRouterSettings.HopKind.HEADERS
                        || hasProvenCertificates(others(plan, router)));
    }

    /**
     * Returns true if health checks have verified the other owners' certificates for a route. On the hop by headers,
     * routes may share a router only then, because its connections verify only the first route's host name.
     */
    private static boolean hasProvenCertificates(List<ServerPlan> others) {
        return (others.isEmpty() || others.stream().anyMatch(HopRouterFactory::isUp))
                && others.stream().noneMatch(server -> server.options().servesUnproven());
    }

    private static HopRouter joined(List<HopRouter> routers) {
        HopRouter first = routers.getFirst();
        return routers.size() == 1
                ? first
                : first.as(
                        ":with:" + first.name(),
                        routers.stream().map(HopRouter::rule).collect(Collectors.joining(" || ")),
                        routers.stream().map(router -> router.rules().host()).toList(),
                        first.serverName());
    }

    /**
     * Returns the name of the route's Traefik service for one scheme (HTTP or HTTPS), which its router for clients has
     * too.
     */
    static String name(Service service, DiscoveredRoute route, HopRouterSettings router) {
        return service.name().value() + (router.equals(route.routers().getFirst()) ? "" : ":http");
    }

    private String untaken(String name) {
        return takenNames.contains(name) ? name + DiscoveredRoute.BESIDE_THE_USERS : name;
    }

    private Optional<HopRouter> router(ServicePlan plan, DiscoveredRoute route, HopRouterSettings router) {
        return HopEntryPoint.of(router.scheme(), route.here(), traefik)
                .map(entryPoint -> router(plan, route, router, entryPoint));
    }

    private HopRouter router(
            ServicePlan plan, DiscoveredRoute route, HopRouterSettings router, HopEntryPoint entryPoint) {
        Optional<ServerPlan> holder = holder(plan)
                .filter(server -> router.edges().containsKey(server.backend().node()));
        List<ServerPlan> others = holder.map(List::of).orElseGet(() -> others(plan, router));
        Optional<HopConfig.Listener> listener = router.hopKind() == HopRouterSettings.HopKind.HEADERS
                        || hasLostAllCopies(plan)
                        || (isOutOfTurn(plan) && others.isEmpty())
                ? Optional.empty()
                : hopConfig.listener();
        // HAProxy is asked by HTTP/1.1 for every route. On one connection by HTTP/2, an unread upload would stop all
        // clients.
        List<HopRouter.Place> places = listener.map(
                        own -> List.of(new HopRouter.Place(own.url().toString(), 1, "")))
                .or(() -> holder.map(server -> List.of(place(server, route, router, 1, false))))
                .orElseGet(() -> places(others, route, router, plan.options().countedApart()));
        boolean raised = isPassedOver(plan)
                && (others.stream().anyMatch(HopRouterFactory::isUp)
                        || (isOutOfTurn(plan) && plan.service().hasLocal()));
        boolean dead = areDead(others);
        boolean onlyHere = router.edges().isEmpty() && !hasLostAllCopies(plan);
        HostMatcherSyntaxSelector.OfRoute tls =
                syntax.ofRoute(route.host(), router, entryPoint, onlyHere, traefik.certificateResolver());
        return new HopRouter(
                untaken(name(plan.service(), route, router)),
                new HopCountRouterRules(
                        route.rule(),
                        router.except(),
                        List.of(route.host().text()),
                        router.requirements(),
                        router.guard(),
                        hopConfig.peers(),
                        hopConfig.secrets(),
                        raised ? inTurn(plan, others) : Optional.empty()),
                raised ? router.above().orElse(router.priority()) : router.priority(),
                router.priority(),
                entryPoint.entryPoint(),
                tls.own(),
                tls.options(),
                tls.form(),
                places.stream().anyMatch(place -> place.url().startsWith("https:")) ? route.askedName() : "",
                caFile(plan.service()),
                listener.map(own -> holder.map(server -> request(own, server, route, router))
                                .orElseGet(() -> request(own, plan, route, router, dead)))
                        .orElse(""),
                route.http2(),
                plan.service().balance().key(),
                route.sticky() && listener.isEmpty(),
                listener.isEmpty() || isPassedOver(plan)
                        ? StickyRouter.NONE
                        : StickyRouter.of(listener.get(), plan.service(), route, router),
                isPassedOver(plan) ? WebSocketRouter.NONE : WebSocketRouter.of(hopConfig, plan.service(), router),
                SpilloverRouter.of(hopConfig, plan, route, router),
                dead,
                places);
    }

    /**
     * Returns the other node that holds the service's requests, while its container is away. It gets them all the same.
     */
    private Optional<ServerPlan> holder(ServicePlan plan) {
        NodeName node = heldAt.get(plan.service().name());
        return node == null
                        || plan.service().hasLocal()
                        || plan.servers().stream().anyMatch(HopRouterFactory::isUp)
                ? Optional.empty()
                : plan.servers().stream()
                        .filter(server -> server.backend().node().equals(node) && !server.is(Order.BLOCK))
                        .findFirst();
    }

    /** Returns the value of X-Outrider-To that leads to one node, whatever the service's pool has. */
    private static String request(
            HopConfig.Listener listener, ServerPlan server, DiscoveredRoute route, HopRouterSettings router) {
        String node = HopBackendNames.ofNode(server.backend().node(), router.scheme(), route.http2());
        return HopBackendNames.request(listener.key(), node, node);
    }

    /**
     * Returns the value of X-Outrider-To, by which Traefik tells this node's HAProxy where to forward a request. If the
     * service is named after its host, the value leaves the name out and HAProxy appends the request's host. Several
     * routes can then share one router and one value.
     */
    private static String request(
            HopConfig.Listener listener,
            ServicePlan plan,
            DiscoveredRoute route,
            HopRouterSettings router,
            boolean dead) {
        Service service = plan.service();
        String pool = service.name().value().equals(route.host().text())
                ? HopBackendNames.byHost(router.scheme())
                : HopBackendNames.ofPool(service.name(), router.scheme());
        NodeName first = service.turn()
                .flatMap(ServiceTurn::node)
                .filter(router.edges()::containsKey)
                .or(() -> others(plan, router).stream()
                        .filter(server -> service.copyPolicy().standsIn() && isUp(server))
                        .map(server -> server.backend().node())
                        .findFirst())
                .orElseGet(() -> router.edges().keySet().iterator().next());
        String node = HopBackendNames.ofNode(first, router.scheme(), route.http2());
        return HopBackendNames.request(listener.key(), dead ? HopBackendNames.whileDead(node) : node, pool);
    }

    /**
     * Returns true if the route's other owners are all dead. They keep their servers, which get one short attempt now
     * and then. So the name is served again without Outrider, and also if only this node takes them for dead.
     */
    private boolean areDead(List<ServerPlan> others) {
        return !others.isEmpty() && others.stream().allMatch(this::isDead);
    }

    /**
     * It takes about ten seconds to prove a node dead. A check that has failed and an Outrider that is silent say so
     * sooner.
     */
    private boolean isDead(ServerPlan server) {
        NodeName node = server.backend().node();
        if (gone.dead().contains(node)) {
            return !isUp(server) || server.is(Order.SERVE_AS_IF_UP);
        }
        return gone.unanswered().contains(node)
                && server.admin() == ServerPlan.Admin.MAINT
                && !server.options().keptIfLast()
                && !server.is(Order.OMIT);
    }

    /** Returns the mark of the node whose copy serves, if the copies serve one at a time and this node has one. */
    private Optional<HopSecret> inTurn(ServicePlan plan, List<ServerPlan> others) {
        if (!plan.service().copyPolicy().takesTurns() || !plan.service().hasLocal()) {
            return Optional.empty();
        }
        return others.stream()
                .filter(server -> isUp(server) || isOutOfTurn(plan))
                .findFirst()
                .flatMap(server -> Optional.ofNullable(
                        hopConfig.secrets().byNode().get(server.backend().node())));
    }

    private static String caFile(Service service) {
        return service.backends().stream()
                .flatMap(backend -> backend.backendTls().ca().stream())
                .findFirst()
                .map(Object::toString)
                .orElse("");
    }

    private static List<ServerPlan> others(ServicePlan plan, HopRouterSettings router) {
        return plan.servers().stream()
                .filter(server -> router.edges().containsKey(server.backend().node()))
                .filter(server -> !server.is(Order.BLOCK))
                .filter(server -> !isOutOfTurn(plan)
                        || plan.service()
                                .turn()
                                .orElseThrow()
                                .isAt(server.backend().node()))
                .toList();
    }

    /**
     * Returns true if the fleet's turn is not with this node, which then passes requests to the copy in turn or to
     * none.
     */
    private static boolean isOutOfTurn(ServicePlan plan) {
        return plan.service()
                .turn()
                .filter(turn -> plan.service().backends().stream()
                        .noneMatch(backend -> backend.local() && turn.isAt(backend.node())))
                .isPresent();
    }

    /**
     * Returns true if this node had a container of the route, and no node has one now. Its router then gets no server,
     * and answers 503. Former copies would otherwise pass a request to each other until the limit of hops refuses it.
     */
    private static boolean hasLostAllCopies(ServicePlan plan) {
        return plan.service().hasLocal() && plan.servers().stream().allMatch(server -> server.is(Order.OMIT));
    }

    /** Returns true if this node's container must get no clients now, or there is none. */
    static boolean isPassedOver(ServicePlan plan) {
        return plan.servers().stream()
                .filter(server -> server.backend().local())
                .allMatch(server -> server.options().passedOver());
    }

    /**
     * Returns the other nodes that may serve the route. If none may, returns those that are not known to have lost the
     * container. Of copies that take turns, that is the next one that stands by.
     */
    private static List<HopRouter.Place> places(
            List<ServerPlan> others, DiscoveredRoute route, HopRouterSettings router, boolean apart) {
        List<ServerPlan> up = others.stream().filter(HopRouterFactory::isUp).toList();
        List<ServerPlan> asked = up.isEmpty()
                ? others.stream().filter(server -> !server.is(Order.OMIT)).toList()
                : up;
        if (route.copyPolicy().takesTurns() && up.isEmpty()) {
            asked = others.stream()
                    .filter(server -> server.admin() == ServerPlan.Admin.READY)
                    .findFirst()
                    .map(List::of)
                    .orElse(asked);
        }
        // Divide the weights by their greatest common divisor. A single owner then has weight 1 before and after its
        // first check, so that check changes no file.
        int unit = up.stream().mapToInt(server -> server.weight().value()).reduce(0, HopRouterFactory::commonDivisor);
        return asked.stream()
                .map(server -> place(
                        server,
                        route,
                        router,
                        up.isEmpty() ? 1 : server.weight().value() / unit,
                        apart))
                .toList();
    }

    private static HopRouter.Place place(
            ServerPlan server, DiscoveredRoute route, HopRouterSettings router, int weight, boolean apart) {
        return new HopRouter.Place(
                written(
                        Objects.requireNonNull(
                                router.edges().get(server.backend().node())),
                        route.http2()),
                weight,
                apart ? server.backend().id().serverName() : "");
    }

    private static int commonDivisor(int one, int other) {
        return other == 0 ? one : commonDivisor(other, one % other);
    }

    private static boolean isUp(ServerPlan server) {
        return server.admin() == ServerPlan.Admin.READY && server.weight().value() > 0;
    }

    /** Returns the URL in the form in which Traefik's file has it. */
    static String written(URI url, boolean http2) {
        return http2 ? url.toString().replaceFirst("^http:", "h2c:") : url.toString();
    }
}
