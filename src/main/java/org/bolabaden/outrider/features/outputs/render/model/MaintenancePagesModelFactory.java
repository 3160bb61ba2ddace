package org.bolabaden.outrider.features.outputs.render.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.routes.DiscoveredRoute;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.routes.HopHeaders;
import org.bolabaden.outrider.core.config.routes.HopRouterSettings;
import org.bolabaden.outrider.core.config.settings.DiscoverySettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.core.config.values.HostPattern;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.drain.MaintenancePageSettings;
import org.bolabaden.outrider.core.health.drain.SiteHold;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.ServicePlan;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRouteValidator;
import org.bolabaden.outrider.features.fleet.routing.PlannedRouting;
import org.bolabaden.outrider.features.fleet.traefik.model.HostPatterns;
import org.bolabaden.outrider.features.fleet.traefik.model.HostToRegexpRewriter;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.features.fleet.traefik.model.TlsOptions;
import org.bolabaden.outrider.support.names.ClaimedHost;
import org.bolabaden.outrider.support.names.HostName;

/**
 * Derives the pages and routers of the closed and the held sites from a plan. Pure.
 *
 * <p>A closing router stands above all others, so that a container which starts meanwhile gets no client. The site's
 * own routers stay, and with them its certificate.
 *
 * <p>A holding router stands there too, and outlasts the container's own. It does not take the requests that HAProxy
 * returns, which are then routed as ever. So it needs no copy of the site's middlewares, and cannot bypass one.
 */
record MaintenancePagesModelFactory(
        Plan plan, NodeSettings settings, RouterCoexistenceRules beside, TraefikRules rules, List<ServiceModel> http) {
    private static final String CHALLENGE =
            "Method(`GET`) && PathRegexp(`^/[.]well-known/acme-challenge/[A-Za-z0-9_-]+$`)";

    private static final String PROBE = "HeaderRegexp(`User-Agent`, `^outrider/`)";
    private static final String RETURNED = HopCountRouterRules.header(HopHeaders.SECRET, HopHeaders.RELEASED);

    /** The requests of a site at one entry point. */
    private record EntryPointRule(String rule, String entryPoint, boolean tls, String options) {

        MaintenancePagesModel.ClosingRouter router(String name, ServiceName service) {
            return new MaintenancePagesModel.ClosingRouter(name, service.value(), rule, entryPoint, tls, options);
        }
    }

    MaintenancePagesModel model() {
        List<MaintenancePagesModel.HoldingRouter> held =
                plan.holds().stream().flatMap(this::holding).toList();
        if (plan.closed().isEmpty() && held.isEmpty()) {
            return MaintenancePagesModel.NONE;
        }
        List<MaintenancePagesModel.Page> pages = new ArrayList<>();
        List<MaintenancePagesModel.ClosingRouter> routers = new ArrayList<>();
        plan.closed().forEach((service, closure) -> {
            pages.add(MaintenancePagesModel.Page.of(service, closure.message()));
            List<EntryPointRule> known = entryPoints(service, closure).toList();
            List<EntryPointRule> entryPoints =
                    closure.isOfOneRoute() ? known : withOtherEntryPoints(known, new ClaimedHost(closure.host()));
            for (int index = 0; index < entryPoints.size(); index++) {
                String name = MaintenancePageSettings.router(service) + (index == 0 ? "" : ":" + index);
                routers.add(entryPoints.get(index).router(name, service));
            }
        });
        return new MaintenancePagesModel(pages.isEmpty() ? "" : bind(), pages, routers, held);
    }

    private Stream<MaintenancePagesModel.HoldingRouter> holding(SiteHold hold) {
        return hold.held().stream()
                .flatMap(name -> Stream.ofNullable(plan.services().get(name)))
                .map(ServicePlan::service)
                .flatMap(service -> service.route().stream()
                        .flatMap(route -> route.routers().stream()
                                .flatMap(router -> holding(hold, service.name(), route, router))));
    }

    /**
     * The second router ranks just below the container's own. While that is missing, it takes the requests that HAProxy
     * returns, which would otherwise fall to another application of the host.
     */
    private Stream<MaintenancePagesModel.HoldingRouter> holding(
            SiteHold hold, ServiceName service, DiscoveredRoute route, HopRouterSettings router) {
        String suffix = ":" + router.scheme().word() + ":" + service;
        HoldDestination to = new HoldDestination(hold, service, router.scheme(), route.http2());
        return Stream.concat(
                to.waiting().stream()
                        .flatMap(header -> entryPoint(route, router, heldRule(route, router)).stream()
                                .map(at -> new MaintenancePagesModel.HoldingRouter(
                                        at.router(hold.traefikName() + suffix, service),
                                        MaintenancePagesModel.HOLD_PRIORITY,
                                        header))),
                to.page().stream()
                        .flatMap(header -> entryPoint(route, router, returnedRule(route, router)).stream()
                                .map(at -> new MaintenancePagesModel.HoldingRouter(
                                        at.router(":returned:" + hold.id() + suffix, service),
                                        router.priority(),
                                        header))));
    }

    private static String returnedRule(DiscoveredRoute route, HopRouterSettings router) {
        return "(" + route.rule() + ") && " + RETURNED
                + router.except().stream().map(other -> " && !(" + other + ")").collect(Collectors.joining());
    }

    /** Other containers' paths do not wait, and neither do the checks that tell when the new container serves. */
    private String heldRule(DiscoveredRoute route, HopRouterSettings router) {
        return narrowed(
                route.rule(),
                Stream.of(
                                openAbove(route.host().text(), route.rule(), router.scheme(), router.priority()),
                                router.except().stream()
                                        .filter(_ -> route.host().isPattern()),
                                Stream.of(RETURNED, PROBE))
                        .flatMap(others -> others));
    }

    /** A host's routers at an internal entry point, or for plain HTTP, may be part of no service. */
    private List<EntryPointRule> withOtherEntryPoints(List<EntryPointRule> known, ClaimedHost host) {
        if (!HostName.isValid(host.text())) {
            return known;
        }
        String rule = whole(host);
        Stream<EntryPointRule> others = Stream.of(
                        beside.secureEntryPoints().stream(),
                        beside.entryPoints().stream(),
                        plan.hopConfig().here().of(EntryPointScheme.HTTP).stream())
                .flatMap(names -> names)
                .distinct()
                .filter(name -> known.stream().map(EntryPointRule::entryPoint).noneMatch(name::equals))
                .map(name -> at(name, beside.secureEntryPoints().contains(name), rule));
        return Stream.concat(known.stream(), others).toList();
    }

    private static EntryPointRule at(String entryPoint, boolean secure, String rule) {
        return new EntryPointRule(
                secure ? HostToRegexpRewriter.write(rule, HostToRegexpRewriter.placeholder(TlsOptions.DEFAULT)) : rule,
                entryPoint,
                secure,
                "");
    }

    private String whole(ClaimedHost host) {
        return narrowed(HostPatterns.matcher(host).text(), Stream.empty());
    }

    private String bind() {
        boolean both = settings.templates().stream()
                .map(Template::kind)
                .toList()
                .containsAll(List.of("builtin:traefik-http", "builtin:haproxy-tcp"));
        return both
                ? settings.discovery()
                        .map(DiscoverySettings::hopBind)
                        .orElse(DiscoverySettings.USUAL_HOP_BIND)
                        .toString()
                : "";
    }

    private Stream<EntryPointRule> entryPoints(ServiceName name, MaintenancePageSettings closure) {
        ServicePlan planned = plan.services().get(name);
        if (planned == null) {
            ClaimedHost host = new ClaimedHost(closure.host());
            return HostName.isValid(host.domain()) && NodeRouteValidator.isRule(closure.rule(), host)
                    ? Stream.of(EntryPointScheme.values()).flatMap(scheme -> ofRemoved(closure, scheme).stream())
                    : Stream.empty();
        }
        return planned.service()
                .route()
                .map(route -> route.routers().stream().flatMap(router -> ofLabels(route, router, closure).stream()))
                .orElseGet(() -> http.stream()
                        .filter(model -> model.name().equals(name.value()))
                        .flatMap(model -> ofWritten(planned.service(), model.routers())));
    }

    private Optional<EntryPointRule> ofLabels(
            DiscoveredRoute route, HopRouterSettings router, MaintenancePageSettings closure) {
        String rule = !route.host().isPattern() && !closure.isOfOneRoute()
                ? whole(route.host())
                : narrowed(
                        route.rule(),
                        Stream.concat(
                                openAbove(route.host().text(), route.rule(), router.scheme(), router.priority()),
                                router.except().stream()));
        return entryPoint(route, router, rule);
    }

    private Optional<EntryPointRule> entryPoint(DiscoveredRoute route, HopRouterSettings router, String rule) {
        return HopEntryPoint.of(router.scheme(), route.here(), settings.traefik())
                .map(at -> {
                    HostMatcherSyntaxSelector.OfRoute tls = beside.syntax()
                            .ofRoute(
                                    route.host(),
                                    router,
                                    at,
                                    router.edges().isEmpty(),
                                    settings.traefik().certificateResolver());
                    return new EntryPointRule(
                            tls.form().rule(rule),
                            at.entryPoint(),
                            tls.own() || !tls.form().resolver().isEmpty(),
                            tls.options());
                });
    }

    private Optional<EntryPointRule> ofRemoved(MaintenancePageSettings closure, EntryPointScheme scheme) {
        ClaimedHost host = new ClaimedHost(closure.host());
        String rule = !host.isPattern() && !closure.isOfOneRoute()
                ? whole(host)
                : narrowed(
                        closure.rule(),
                        Stream.concat(
                                openAbove(closure.host(), closure.rule(), scheme, Rule.length(closure.rule())),
                                requestedBelow(host)));

        return HopEntryPoint.of(scheme, plan.hopConfig().here(), settings.traefik())
                .map(found -> at(found.entryPoint(), scheme == EntryPointScheme.HTTPS, rule));
    }

    /** Returns the rules of the names that anything asks for below a pattern. */
    private Stream<String> requestedBelow(ClaimedHost pattern) {
        return PlannedRouting.of(plan).names().rows().stream()
                .map(row -> new ClaimedHost(row.host()))
                .filter(host -> host.isFull() && !host.equals(pattern) && pattern.covers(host.text()))
                .map(host -> HostPatterns.matcher(host).text());
    }

    private Stream<EntryPointRule> ofWritten(Service service, RoutersModel own) {
        String taken = Stream.of(rules.ofNames(service), rules.ofPatterns(service))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(" || "));
        if (taken.isEmpty()) {
            return Stream.empty();
        }
        String rule = narrowed(taken, namesBelowPatternsOf(service));
        String secured = own.form().rule(rule);
        Optional<String> https = settings.traefik().httpsEntryPoint();
        Optional<String> plain = settings.traefik().httpEntryPoint();
        Stream.Builder<EntryPointRule> all = Stream.builder();
        if (https.isPresent()) {
            all.add(new EntryPointRule(secured, https.get(), true, own.tlsOptions()));
            plain.ifPresent(at -> all.add(new EntryPointRule(rule, at, false, "")));
        } else {
            all.add(new EntryPointRule(secured, plain.orElse(""), false, ""));
        }
        if (!own.twinEntryPoint().isEmpty()) {
            all.add(new EntryPointRule(secured, own.twinEntryPoint(), true, ""));
        }
        return all.build();
    }

    /** Returns the rules of the other applications that rank above a closed pattern or route. */
    private Stream<String> openAbove(String host, String rule, EntryPointScheme scheme, int priority) {
        return open().flatMap(service -> service.route().stream())
                .filter(other -> new ClaimedHost(host).covers(other.host().text())
                        && !other.rule().equals(rule))
                .filter(other -> other.routers().stream()
                        .anyMatch(router -> router.scheme() == scheme && router.priority() > priority))
                .map(DiscoveredRoute::rule);
    }

    /** Returns the rules of the hosts that usually win over the service's patterns by their priority. */
    private Stream<String> namesBelowPatternsOf(Service service) {
        return open().flatMap(other -> other.route()
                        .map(route -> Stream.of(new HostPattern(route.host().text())))
                        .orElseGet(() -> other.hosts().stream()))
                .filter(host ->
                        !host.isWild() && service.hosts().stream().anyMatch(own -> own.isWild() && own.overlaps(host)))
                .map(TraefikRules::like);
    }

    private Stream<Service> open() {
        return plan.services().values().stream()
                .map(ServicePlan::service)
                .filter(service -> service.section() == RegistrySection.HTTP
                        && !plan.closed().containsKey(service.name()));
    }

    private String narrowed(String rule, Stream<String> ofOthers) {
        return "(" + rule + ")"
                + Stream.concat(ofOthers.distinct(), Stream.concat(Stream.of(CHALLENGE), checks().stream()))
                        .map(other -> " && !(" + other + ")")
                        .collect(Collectors.joining());
    }

    /** The nodes' checks still reach the containers, so that the site opens with the copies that work. */
    private Optional<String> checks() {
        return plan.hopConfig().secrets().all().stream()
                .map(mark -> HopCountRouterRules.header(HopHeaders.SECRET, mark.header()))
                .reduce((one, other) -> one + " || " + other)
                .map(marked -> HopCountRouterRules.TWICE + " && " + PROBE + " && (" + marked + ")");
    }
}
