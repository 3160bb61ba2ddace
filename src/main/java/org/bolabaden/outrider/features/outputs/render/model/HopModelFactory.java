package org.bolabaden.outrider.features.outputs.render.model;

import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.BalanceAlgorithm;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.routes.DiscoveredRoute;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.routes.HopBackendNames;
import org.bolabaden.outrider.core.config.routes.HopConfig;
import org.bolabaden.outrider.core.config.routes.HopRouterSettings;
import org.bolabaden.outrider.core.config.routes.HopSecret;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.plan.HopWeight;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.ServicePlan;
import org.bolabaden.outrider.core.plan.SpilloverPool;
import org.bolabaden.outrider.features.fleet.routing.PlannedRouting;
import org.bolabaden.outrider.support.files.FileContent;
import org.bolabaden.outrider.support.files.ProxyConfigQuoting;

/** Derives from a plan what templates need for hops between nodes, such as HAProxy's listener and backends. Pure. */
final class HopModelFactory {
    // A backend for a single node waits longer: there is no other node to try, so a slow handshake is better than none.
    private static final long DIRECT_CONNECT_MILLIS = 3_000;
    // The connect timeout includes the TLS handshake: two or three round trips, which may take 300 ms each.
    private static final long MIN_CONNECT_MILLIS = 1_000;

    // Enough for a node that is back to answer, if Outrider is not there to notice that.
    private static final long DEAD_CONNECT_MILLIS = 500;

    private HopModelFactory() {}

    static HopModel of(Plan plan, NodeSettings.Traefik traefik, RouterCoexistenceRules routers) {
        HopConfig hopConfig = plan.hopConfig();
        Optional<HopConfig.Listener> listener = hopConfig.listener().or(() -> forHolds(plan));
        List<HopConfig.Target> targets =
                listener.map(HopConfig.Listener::targets).orElse(List.of());
        List<HopModel.Backend> pools = plan.services().values().stream()
                .flatMap(service -> pools(service, targets))
                .toList();
        List<HopModel.Backend> shares = plan.services().values().stream()
                .flatMap(service -> SpilloverPool.of(service, hopConfig).map(pool -> share(service, pool)))
                .toList();
        return new HopModel(
                listener.map(own -> own.bind().toString()).orElse(""),
                listener.map(HopConfig.Listener::key).orElse(""),
                hopConfig.secrets().own().map(HopSecret::header).orElse(""),
                hopConfig.secrets().own().map(HopSecret::tag).orElse(""),
                listener.flatMap(HopConfig.Listener::ca).map(Object::toString).orElse(""),
                hopConfig.cas(),
                listener.map(HopConfig.Listener::nodes).orElse(List.of()),
                targets.stream()
                        .flatMap(target -> Stream.of(direct(target, false), direct(target, true)))
                        .flatMap(backend -> Stream.of(backend, whileDead(backend)))
                        .toList(),
                pools,
                listener.stream()
                        .flatMap(own -> plan.services().values().stream().flatMap(service -> sticky(service, own)))
                        .toList(),
                shares,
                pools.isEmpty() && shares.isEmpty()
                        ? List.of()
                        : targets.stream().map(target -> server(target, false)).toList(),
                listener.map(own -> turns(plan, own)).orElse(OneAtATimeModel.NONE),
                refusals(plan, traefik, routers));
    }

    /** A node without a hop to other nodes listens only while it has a hold. */
    private static Optional<HopConfig.Listener> forHolds(Plan plan) {
        return plan.holds().stream()
                .flatMap(hold -> hold.returnListener().stream())
                .findFirst()
                .map(listener -> new HopConfig.Listener(
                        listener.bind(),
                        listener.key(),
                        listener.ca(),
                        listener.nodes(),
                        List.of(),
                        List.of(),
                        List.of()));
    }

    private static OneAtATimeModel turns(Plan plan, HopConfig.Listener listener) {
        List<HopConfig.Target> own = listener.ownTargets();
        return new OneAtATimeModel(
                own.isEmpty() ? "" : own.getFirst().node().value(),
                own.stream().map(target -> direct(target, false)).toList(),
                plan.services().values().stream()
                        .map(ServicePlan::service)
                        .filter(service -> service.copyPolicy().standsIn())
                        .flatMap(service -> webSockets(service, listener))
                        .toList(),
                PlannedRouting.of(plan).relays().stream()
                        .map(OneAtATimeModel.Passed::of)
                        .toList());
    }

    private static Stream<HopModel.Backend> webSockets(Service service, HopConfig.Listener listener) {
        return service.route().stream()
                .flatMap(route -> route.routers().stream())
                .map(HopRouterSettings::scheme)
                .map(scheme -> new HopModel.Backend(
                        HopBackendNames.ofWebSockets(service.name(), scheme),
                        scheme == EntryPointScheme.HTTPS,
                        false,
                        "",
                        "",
                        DIRECT_CONNECT_MILLIS,
                        listener.all(scheme).stream()
                                .map(target -> server(target, false))
                                .toList()));
    }

    private static HopModel.Backend direct(HopConfig.Target target, boolean http2) {
        return new HopModel.Backend(
                HopBackendNames.ofNode(target.node(), target.scheme(), http2),
                target.scheme() == EntryPointScheme.HTTPS,
                http2,
                "",
                "",
                DIRECT_CONNECT_MILLIS,
                List.of(server(target, http2)));
    }

    private static HopModel.Backend whileDead(HopModel.Backend direct) {
        return new HopModel.Backend(
                HopBackendNames.whileDead(direct.name()),
                direct.tls(),
                direct.http2(),
                "",
                "",
                DEAD_CONNECT_MILLIS,
                direct.servers());
    }

    private static Stream<HopModel.Backend> pools(ServicePlan plan, List<HopConfig.Target> targets) {
        return plan.service().route().stream()
                .flatMap(route -> route.routers().stream()
                        .filter(router -> router.hopKind() == HopRouterSettings.HopKind.PROXY_POOL)
                        .map(router -> pool(plan, route, router, targets)));
    }

    private static HopModel.Backend pool(
            ServicePlan plan, DiscoveredRoute route, HopRouterSettings router, List<HopConfig.Target> targets) {
        Service service = plan.service();
        long checkMillis =
                service.backends().getFirst().check().schedule().timeout().toMillis();
        return new HopModel.Backend(
                HopBackendNames.ofPool(service.name(), router.scheme()),
                router.scheme() == EntryPointScheme.HTTPS,
                route.http2(),
                service.balance().key(),
                route.sticky() ? cookieName(service, route, router) : "",
                Math.clamp(checkMillis, MIN_CONNECT_MILLIS, DIRECT_CONNECT_MILLIS),
                targets.stream()
                        .filter(target -> target.scheme() == router.scheme())
                        .map(target -> server(target, route.http2())
                                .weighing(HopWeight.of(target.node(), plan, router)
                                        .weight()
                                        .value()))
                        .toList());
    }

    private static HopModel.Backend share(ServicePlan plan, SpilloverPool share) {
        HopModel.Backend like = pool(plan, plan.service().route().orElseThrow(), share.router(), List.of());
        return new HopModel.Backend(
                share.name(),
                like.tls(),
                like.http2(),
                BalanceAlgorithm.LEASTCONN.key(),
                "",
                like.connectMillis(),
                share.servers().stream()
                        .map(one -> server(one.target(), like.http2())
                                .weighing(one.share().weight().value()))
                        .toList());
    }

    /** The backends do not depend on this node's container, so that its restart reloads no HAProxy. */
    private static Stream<HopModel.Backend> sticky(ServicePlan plan, HopConfig.Listener listener) {
        return plan.service().route().stream()
                .flatMap(route -> route.routers().stream()
                        .filter(router -> StickyRouter.isNeeded(route, router))
                        .flatMap(router -> listener.own(router.scheme()).stream()
                                .map(own ->
                                        sticky(plan.service(), own, pool(plan, route, router, listener.targets())))));
    }

    private static HopModel.Backend sticky(Service service, HopConfig.Target own, HopModel.Backend pool) {
        return new HopModel.Backend(
                HopBackendNames.ofSessions(service.name(), own.scheme()),
                pool.tls(),
                pool.http2(),
                "",
                pool.cookie(),
                pool.connectMillis(),
                Stream.concat(
                                Stream.of(server(own, pool.http2())),
                                pool.servers().stream().map(other -> other.weighing(0)))
                        .toList());
    }

    private static HopModel.Server server(HopConfig.Target target, boolean http2) {
        return new HopModel.Server(
                target.node().value(),
                target.address().toString(),
                target.node().value() + ":" + target.scheme().word(),
                cookieValue(target, http2),
                1);
    }

    static String cookieName(Service service, DiscoveredRoute route, HopRouterSettings router) {
        return HopRouter.cookieOf(HopRouterFactory.name(service, route, router));
    }

    static String cookieValue(HopConfig.Target target, boolean http2) {
        return FileContent.of(HopRouterFactory.written(target.edge(), http2))
                .fingerprint()
                .substring(0, 16);
    }

    private static List<HopModel.Refusal> refusals(
            Plan plan, NodeSettings.Traefik traefik, RouterCoexistenceRules routers) {
        HopConfig hopConfig = plan.hopConfig();
        boolean byRouter = routers.checksTlsOptionsByRouter(traefik);
        BiFunction<HopConfig.Closed, String, Stream<HopModel.Refusal>> router =
                (closed, to) -> HopEntryPoint.of(closed.scheme(), hopConfig.here(), traefik)
                        .map(entryPoint -> refusal(closed, entryPoint, byRouter, routers.syntax(), to))
                        .stream();
        DetourRules detour = new DetourRules(hopConfig);
        return Stream.concat(
                        Stream.concat(hopConfig.closed().stream(), withheld(plan))
                                .flatMap(closed -> router.apply(closed, "")),
                        detour.requests().flatMap(closed -> router.apply(closed, detour.to())))
                .toList();
    }

    /**
     * While this node's copy of a pattern must get no clients, it gets none of those that may not go to another node
     * either.
     */
    private static Stream<HopConfig.Closed> withheld(Plan plan) {
        return plan.services().values().stream()
                .filter(one -> one.service().route().isPresent()
                        && (HopRouterFactory.isPassedOver(one)
                                || plan.closed().containsKey(one.service().name())))
                .flatMap(one -> withheld(one.service().route().orElseThrow()));
    }

    private static Stream<HopConfig.Closed> withheld(DiscoveredRoute route) {
        return route.routers().stream()
                .filter(router ->
                        router.above().isPresent() && !router.withheld().isEmpty())
                .map(router -> new HopConfig.Closed(
                        route.host(),
                        route.rule() + " && (" + String.join(" || ", router.withheld()) + ")",
                        router.scheme(),
                        router.above().getAsInt()));
    }

    /**
     * Makes a refusing router. Its rule uses HostRegexp, so that Traefik orders no certificate for it and its TLS
     * options cannot conflict with a label's.
     *
     * @param byRouter true for a Traefik that keeps catch-alls away from a host with other TLS options. There the
     *     router gives the host its owner's options, as a hop router does. It inherits none, which that Traefik
     *     would take for a conflict
     */
    private static HopModel.Refusal refusal(
            HopConfig.Closed closed,
            HopEntryPoint entryPoint,
            boolean byRouter,
            HostMatcherSyntaxSelector syntax,
            String to) {
        Optional<HostMatcherSyntaxSelector.OfRoute> tls = byRouter
                ? closed.tlsOptions()
                        .map(options -> syntax.ofRefusal(closed.host().text(), options, entryPoint))
                : Optional.empty();
        String mark =
                FileContent.of(closed.rule() + closed.scheme()).fingerprint().substring(0, 8);
        return new HopModel.Refusal(
                ":closed:" + closed.host().sample() + ":" + mark,
                tls.isPresent()
                        ? tls.get().form().rule(closed.rule())
                        : closed.rule()
                                .replace(
                                        "Host(`" + closed.host() + "`)",
                                        "HostRegexp(`(?i)^"
                                                + ProxyConfigQuoting.regex(
                                                        closed.host().text()) + "[.]?$`)"),
                closed.priority(),
                entryPoint.entryPoint(),
                entryPoint.tls() || (byRouter && closed.scheme() == EntryPointScheme.HTTPS),
                tls.map(HostMatcherSyntaxSelector.OfRoute::options).orElse(""),
                to);
    }
}
