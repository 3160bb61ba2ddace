package org.bolabaden.outrider.render;

import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.bolabaden.outrider.plan.ServerPlan;
import org.bolabaden.outrider.plan.ServerPlan.Caveat;
import org.bolabaden.outrider.plan.ServicePlan;
import org.bolabaden.outrider.registry.Backend;
import org.bolabaden.outrider.registry.DiscoveredRoute;
import org.bolabaden.outrider.registry.NodeSettings;
import org.bolabaden.outrider.registry.UpstreamTls;

/** Makes the {@link EdgeRouter}s of a plan. Pure. */
final class EdgeRouters {
    private static final int FEW = 100;
    private static final int NAMES_IN_A_ROUTER = 50;

    private EdgeRouters() {}

    /**
     * Those of all services that labels gave.
     *
     * <p>Traefik builds every router anew at each change: with three for each of a thousand names that takes it more than a second, with
     * fifty names in a router a tenth. So where there are many, those that go the same way share their routers, and the connections that
     * are made in the name of the first.
     */
    static List<EdgeRouter> of(Collection<ServicePlan> services, NodeSettings.Traefik settings) {
        // A resolver would ask for one certificate with all names of a router.
        boolean many = settings.certificateResolver().isEmpty()
                && services.stream()
                                .filter(plan -> plan.service().route().isPresent())
                                .count()
                        > FEW;
        List<EdgeRouter> all = new ArrayList<>();
        Map<EdgeRouter, List<EdgeRouter>> alike = new LinkedHashMap<>();
        services.forEach(plan -> plan.service()
                .route()
                .ifPresent(route -> of(plan, route, settings)
                        .forEach(router -> (many && isOrdinary(plan, route)
                                        ? alike.computeIfAbsent(router.as("", "", ""), way -> new ArrayList<>())
                                        : all)
                                .add(router))));
        alike.values()
                .forEach(routers -> routers.stream()
                        .gather(Gatherers.windowFixed(NAMES_IN_A_ROUTER))
                        .map(EdgeRouters::joined)
                        .forEach(all::add));
        return all;
    }

    /** A whole host for everybody, whose owners' certificates have passed a check. A drain is proven by the name of its router. */
    private static boolean isOrdinary(ServicePlan plan, DiscoveredRoute route) {
        List<ServerPlan> others = others(plan);
        return route.rule().equals("Host(`" + route.host() + "`)")
                && route.allowed().isEmpty()
                && route.guard().isEmpty()
                && !route.sticky()
                && !(plan.service().hasLocal() && isPassedOver(plan))
                && (others.isEmpty() || others.stream().anyMatch(EdgeRouters::isUp))
                && others.stream()
                        .noneMatch(server -> server.caveats().contains(Caveat.AS_IF_UP)
                                || server.caveats().contains(Caveat.NEVER_PASSED));
    }

    private static EdgeRouter joined(List<EdgeRouter> routers) {
        EdgeRouter first = routers.getFirst();
        return routers.size() == 1
                ? first
                : first.as(
                        ":with:" + first.name(),
                        routers.stream().map(EdgeRouter::rule).collect(Collectors.joining(" || ")),
                        first.serverName());
    }

    /** Those of one service that labels gave: one for HTTPS, one for plain HTTP, as its owners have it. */
    private static List<EdgeRouter> of(ServicePlan plan, DiscoveredRoute route, NodeSettings.Traefik settings) {
        List<EdgeRouter> all = new ArrayList<>();
        String name = plan.service().name().value();
        boolean known = route.here().isKnown();
        Optional<String> secure = route.here().secure().or(settings::httpsEntryPoint);
        if (route.secure() && !(known && secure.isEmpty())) {
            all.add(router(name, plan, route, secure, !route.here().certified(), Backend::url));
        }
        Optional<String> plain = route.here().plain().or(settings::httpEntryPoint);
        if (route.plain() && !(known && plain.isEmpty()) && !route.here().redirects()) {
            all.add(router(
                    route.secure() ? name + ":http" : name,
                    plan,
                    route,
                    plain,
                    false,
                    backend -> Optional.ofNullable(route.plainEdges().get(backend.id()))));
        }
        return all;
    }

    private static EdgeRouter router(
            String name,
            ServicePlan plan,
            DiscoveredRoute route,
            Optional<String> entryPoint,
            boolean tls,
            Function<Backend, Optional<URI>> edge) {
        List<ServerPlan> others = others(plan);
        List<EdgeRouter.Place> places = places(others, route, edge);
        boolean secure = places.stream().anyMatch(place -> place.url().startsWith("https:"));
        return new EdgeRouter(
                name,
                route.rule(),
                isPassedOver(plan) && others.stream().anyMatch(EdgeRouters::isUp)
                        ? route.above().orElse(route.priority())
                        : route.priority(),
                route.priority(),
                entryPoint.orElse(""),
                tls,
                secure ? route.host() : "",
                plan.service().backends().stream()
                        .map(Backend::upstreamTls)
                        .map(UpstreamTls::ca)
                        .flatMap(Optional::stream)
                        .findFirst()
                        .map(Object::toString)
                        .orElse(""),
                route.allowed(),
                route.guard().map(DiscoveredRoute.Guard::priority).orElse(0),
                route.guard().map(DiscoveredRoute.Guard::allowed).orElse(List.of()),
                route.http2(),
                plan.service().balance().key(),
                route.sticky(),
                places);
    }

    private static List<ServerPlan> others(ServicePlan plan) {
        return plan.servers().stream()
                .filter(server -> !server.backend().local())
                .filter(server -> !server.caveats().contains(Caveat.FORBIDDEN))
                .toList();
    }

    /** Whether the container of this node shall get no visitors now, be it that there is none. */
    private static boolean isPassedOver(ServicePlan plan) {
        return plan.servers().stream()
                .filter(server -> server.backend().local())
                .allMatch(server -> server.caveats().contains(Caveat.PASSED_OVER)
                        || server.caveats().contains(Caveat.ABSENT));
    }

    /** The other nodes that may serve; when none may, those of which it is not known that they have it no longer. */
    private static List<EdgeRouter.Place> places(
            List<ServerPlan> others, DiscoveredRoute route, Function<Backend, Optional<URI>> edge) {
        List<ServerPlan> up = others.stream().filter(EdgeRouters::isUp).toList();
        List<ServerPlan> asked = up.isEmpty()
                ? others.stream()
                        .filter(server -> !server.caveats().contains(Caveat.ABSENT))
                        .toList()
                : up;
        // In lowest terms, so that the first check of a node that is alone changes no file.
        int unit = up.stream().mapToInt(server -> server.weight().value()).reduce(0, EdgeRouters::commonDivisor);
        return asked.stream()
                .flatMap(server -> edge
                        .apply(server.backend())
                        .map(url -> new EdgeRouter.Place(
                                written(url, route.http2()),
                                up.isEmpty() ? 1 : server.weight().value() / unit))
                        .stream())
                .toList();
    }

    private static int commonDivisor(int one, int other) {
        return other == 0 ? one : commonDivisor(other, one % other);
    }

    private static boolean isUp(ServerPlan server) {
        return server.admin() == ServerPlan.Admin.READY && server.weight().value() > 0;
    }

    private static String written(URI url, boolean http2) {
        return http2 ? url.toString().replaceFirst("^http:", "h2c:") : url.toString();
    }
}
