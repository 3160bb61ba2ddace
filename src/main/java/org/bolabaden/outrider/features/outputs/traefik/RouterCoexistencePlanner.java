package org.bolabaden.outrider.features.outputs.traefik;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.HostPattern;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.features.fleet.peers.ProtectedSites;
import org.bolabaden.outrider.features.fleet.traefik.model.ConfigElement;
import org.bolabaden.outrider.features.fleet.traefik.model.FileConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.Protocol;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.features.fleet.traefik.model.RuleHostCoverage;
import org.bolabaden.outrider.features.outputs.render.model.HostMatcherSyntaxSelector;
import org.bolabaden.outrider.features.outputs.render.model.RouterCoexistenceRules;
import org.bolabaden.outrider.features.outputs.render.model.RouterCoexistenceRules.OfService;
import org.bolabaden.outrider.features.outputs.render.model.SiteRestrictions;
import org.bolabaden.outrider.features.outputs.render.model.TraefikRules;
import org.bolabaden.outrider.features.outputs.traefik.SitesProtectedByPeers.Protection;
import org.bolabaden.outrider.features.outputs.traefik.UnseenLabelPriorities.Access;
import org.bolabaden.outrider.features.outputs.traefik.UnseenLabelPriorities.Sight;
import org.bolabaden.outrider.support.events.ClosedByDefault;
import org.bolabaden.outrider.support.names.HostName;

/**
 * Decides which of Outrider's routers may stand beside the user's routers in Traefik, so that no access control is
 * bypassed. Pure.
 *
 * <ul>
 *   <li>A service that a router of the user's protects, at any of its host names, gets no router: neither at its names
 *       nor the direct one. This holds after that router has gone, since a stopped container takes its router along.
 *   <li>If the user's routers protect some paths, Outrider leaves these paths out and writes no direct router.
 *   <li>If they protect nothing, they come first and Outrider's router takes the rest, unless services.yaml protects
 *       the service: see {@link RouterPriorityPlanner}.
 *   <li>The same holds for the routers of other nodes, as far as these report them.
 *   <li>A service gets all its routers if services.yaml gives it authentication, the kinds of access control that the
 *       user's routers have, or an empty list of middlewares: the user has decided.
 * </ul>
 */
final class RouterCoexistencePlanner {
    // The highest priority of a router that is meant to come last. Outrider's router for unknown hosts has 1.
    static final int LAST = 2;

    private final NodeSettings.Traefik traefik;
    private final UserTraefikConfiguration userConfig;

    private final TraefikRules rules;
    private final CatchAllShadowingResolver catchAlls;
    private final Map<String, List<UserDefinedRouter>> byHost = new HashMap<>();
    private final List<UserDefinedRouter> wildcardRouters = new ArrayList<>();
    private final List<Note> notes = new ArrayList<>();
    private final Map<String, UserDefinedRouter> remembered = new LinkedHashMap<>();
    private final SitesProtectedByPeers peers;
    private final UnseenLabelPriorities unseen;
    private final Set<ServiceName> restricted = new HashSet<>();
    private final Map<String, List<String>> reported = new HashMap<>();
    private final List<ClosedByDefault> closed = new ArrayList<>();

    private RouterCoexistencePlanner(
            Context context,
            NodeSettings.Traefik traefik,
            UserTraefikConfiguration userConfig,
            List<UserDefinedRouter> before,
            Collection<Service> services) {
        this.rules = new TraefikRules(services);
        this.catchAlls = new CatchAllShadowingResolver(userConfig, services);
        this.peers = context.peers();
        this.unseen = new UnseenLabelPriorities(context.sight(), userConfig);
        this.traefik = traefik;
        this.userConfig = userConfig;

        Set<String> present =
                userConfig.routers().stream().map(UserDefinedRouter::name).collect(Collectors.toSet());
        Stream.concat(
                        userConfig.routers().stream(),
                        before.stream()
                                .filter(router -> !present.contains(router.name()))
                                .map(UserDefinedRouter::away))
                .forEach(this::index);
    }

    /** What counts beside the routers of this node's Traefik. */
    record Context(Sight sight, SitesProtectedByPeers peers) {}

    /**
     * The planned routers.
     *
     * @param notes messages for the operator
     * @param remembered the user's routers that protect a service, which still count after they have gone
     * @param protectedSites what the other nodes must not serve
     * @param closed what this node does not serve for the sake of another
     */
    record Decision(
            RouterCoexistenceRules routers,
            List<Note> notes,
            List<UserDefinedRouter> remembered,
            ProtectedSites protectedSites,
            List<ClosedByDefault> closed) {
        Decision {
            notes = List.copyOf(notes);
            remembered = List.copyOf(remembered);
            closed = List.copyOf(closed);
        }
    }

    /**
     * A message for the operator about the Traefik routers planned for a service.
     *
     * @param held true if Outrider does not serve the service, or a part of it, for this reason
     */
    record Note(String service, boolean held, String text) {}

    /**
     * Plans the routers of the HTTP services.
     *
     * @param before the user's routers that protected a service when they were last seen
     */
    static Decision decide(
            Collection<Service> services,
            NodeSettings.Traefik traefik,
            UserTraefikConfiguration userConfig,
            List<UserDefinedRouter> before) {
        Sight sight = userConfig.all() ? Sight.READ : Sight.UNREAD;
        return decide(services, traefik, userConfig, before, new Context(sight, SitesProtectedByPeers.NONE));
    }

    static Decision decide(
            Collection<Service> services,
            NodeSettings.Traefik traefik,
            UserTraefikConfiguration userConfig,
            List<UserDefinedRouter> before,
            Context context) {
        RouterCoexistencePlanner planner = new RouterCoexistencePlanner(context, traefik, userConfig, before, services);
        HostMatcherSyntaxSelector syntax = new HostMatcherSyntaxSelector(
                userConfig.entryPoints().tls(), userConfig.version().or(traefik::version));
        RouterTlsOptionsPlanner tls = new RouterTlsOptionsPlanner(userConfig, syntax, traefik, planner.notes::add);
        Map<ServiceName, OfService> routers = new HashMap<>();
        services.stream()
                .filter(Service::isListedSite)
                .forEach(service -> routers.put(
                        service.name(), planner.lowered(service, tls.complete(service, planner.of(service)))));
        return new Decision(
                new RouterCoexistenceRules(
                        traefik.version().or(userConfig::version),
                        userConfig.oldRules().map(old -> !old).orElse(false),
                        userConfig.routers().stream().noneMatch(UserDefinedRouter::takesWhatIsLeft),
                        IntStream.concat(
                                        userConfig.routers().stream().mapToInt(UserDefinedRouter::priority),
                                        routers.values().stream().mapToInt(OfService::patternPriority))
                                .reduce(userConfig.entryPoints().lowestRedirect(), Math::min),
                        routers,
                        planner::isProtected,
                        host -> planner.catchAlls.above(List.of(host), ("Host(`" + host + "`)").length()),
                        userConfig.entryPoints().names(),
                        userConfig.entryPoints().secure(),
                        userConfig.takenNames(),
                        copies(services, userConfig),
                        syntax,
                        new SiteRestrictions(planner.restricted)),
                planner.notes,
                List.copyOf(planner.remembered.values()),
                new ProtectedSites(planner.reported),
                planner.closed);
    }

    private static Map<ServiceName, String> copies(Collection<Service> services, UserTraefikConfiguration userConfig) {
        return userConfig
                .entryPoints()
                .httpsEntryPoint()
                .map(httpsEntryPoint -> services.stream()
                        .filter(Service::isListedSite)
                        .filter(httpsEntryPoint::isFreeFor)
                        .collect(Collectors.toMap(Service::name, any -> httpsEntryPoint.entryPoint())))
                .orElse(Map.of());
    }

    private void index(UserDefinedRouter router) {
        if (router.rule().takesUnnamedHosts()) {
            wildcardRouters.add(router);
        } else {
            router.rule()
                    .hosts()
                    .forEach(host -> byHost.computeIfAbsent(host, none -> new ArrayList<>())
                            .add(router));
        }
    }

    /**
     * Returns the user's routers that take requests for a host. A router for every host counts only if it protects all
     * requests.
     */
    private Stream<UserDefinedRouter> at(String host) {
        return mayTake(host)
                .filter(router -> !router.takesEveryHost() || (router.isCatchAll() && isProtecting(router)));
    }

    private Stream<UserDefinedRouter> mayTake(String host) {
        return Stream.concat(byHost.getOrDefault(host, List.of()).stream(), wildcardRouters.stream())
                .filter(router -> router.rule().reach(host) != RuleHostCoverage.NOTHING);
    }

    private boolean isProtecting(UserDefinedRouter router) {
        return userConfig.protects(router);
    }

    private boolean isProtected(String host) {
        return at(host).anyMatch(this::isProtecting);
    }

    private OfService of(Service service) {
        Set<String> hosts = hosts(service);
        Map<UserDefinedRouter, RuleHostCoverage> taking = new LinkedHashMap<>();
        for (String host : hosts) {
            at(host).forEach(router -> taking.merge(router, router.rule().reach(host), RuleHostCoverage::or));
        }
        List<String> middlewares = Stream.concat(
                        traefik.middlewares().stream(),
                        service.middlewares().stream().flatMap(List::stream))
                .distinct()
                .toList();
        boolean hasAuth = userConfig.protects(qualified(middlewares)) || service.hasAuthentication();
        missing(service, middlewares);
        Optional<UserDefinedRouter> ownTls = taking.keySet().stream()
                .filter(router -> router.ownTls() && router.present())
                .findFirst();
        if (ownTls.isPresent()) {
            return held(service, ownTls.get(), true);
        }
        if (isDecided(service)) {
            return rankedRouters(service, hosts, taking.keySet(), List.of(), middlewares, !hasAuth);
        }
        boolean open = taking.entrySet().stream()
                .anyMatch(entry -> entry.getValue() == RuleHostCoverage.ALL
                        && entry.getKey().present()
                        && !isProtecting(entry.getKey())
                        && !userConfig.redirects(entry.getKey().middlewares()));
        Optional<UserDefinedRouter> protecting = taking.entrySet().stream()
                .filter(entry -> protectsAll(entry.getKey(), entry.getValue(), open)
                        || (isProtecting(entry.getKey())
                                && RulesAtAliases.of(entry.getKey(), service).isEmpty()))
                .map(Map.Entry::getKey)
                .findFirst()
                .or(() -> siblings(hosts)
                        .flatMap(host -> at(host).filter(router ->
                                isProtecting(router) && router.rule().reach(host) == RuleHostCoverage.ALL))
                        .findFirst());
        if (protecting.isPresent()) {
            return held(service, protecting.get(), false);
        }
        return beside(service, hosts, taking, middlewares, hasAuth);
    }

    /** A ban list or an allowlist is no substitute for a login. The middlewares of all services decide nothing. */
    private boolean isDecided(Service service) {
        if (service.isDeclaredOpen() || authenticates(service)) {
            return true;
        }
        List<String> own = ownMiddlewares(service);
        Set<String> hosts = hosts(service);
        return userConfig.protects(own)
                && Stream.concat(hosts.stream(), siblings(hosts))
                        .flatMap(this::at)
                        .allMatch(router -> router.isGuessed() || userConfig.covers(own, router.middlewares()));
    }

    private boolean authenticates(Service service) {
        return service.hasAuthentication() || userConfig.authenticates(ownMiddlewares(service));
    }

    private static List<String> ownMiddlewares(Service service) {
        return qualified(service.middlewares().orElse(List.of()));
    }

    private Access access(Service service) {
        if (authenticates(service)) {
            return Access.AUTHENTICATED;
        }
        if (service.site().isProtected() || userConfig.protects(ownMiddlewares(service))) {
            return Access.RESTRICTED;
        }
        return service.isDeclaredOpen() ? Access.OPEN : Access.UNSAID;
    }

    private OfService lowered(Service service, OfService planned) {
        IntStream known = hosts(service).stream()
                .flatMap(host -> mayTake(host).filter(UserDefinedRouter::present))
                .mapToInt(UserDefinedRouter::priority);
        return planned.open()
                ? unseen.lower(
                        service,
                        access(service),
                        planned,
                        planned.rule(rules.ofNames(service)).length(),
                        known)
                : planned;
    }

    /** Notes that routers here protect these requests of the service, or all if there is no rule. */
    private void restrict(Service service, List<String> protectedRules, boolean forPeers) {
        if (!isDecided(service)) {
            restricted.add(service.name());
            if (forPeers) {
                reported.put(
                        service.name().value(),
                        SitesProtectedByPeers.arePortable(protectedRules) ? protectedRules : List.of());
            }
        }
    }

    /**
     * Returns true if Outrider must leave the whole host to this router of the user's. That is so if the router
     * protects every path, or has access control and a rule that Outrider cannot exclude from its own. It is also so if
     * the router matches by a condition such as the client's address, unless it redirects or an unprotected router
     * serves the whole host anyway ({@code open}).
     */
    private boolean protectsAll(UserDefinedRouter router, RuleHostCoverage coverage, boolean open) {
        boolean protects = isProtecting(router);
        return (protects && coverage == RuleHostCoverage.ALL)
                || (coverage == RuleHostCoverage.SOME && !open && !userConfig.redirects(router.middlewares()))
                || (protects && !isExcludable(router));
    }

    private static boolean isExcludable(UserDefinedRouter router) {
        return Rule.fault(router.text(), Protocol.HTTP).isEmpty();
    }

    private OfService beside(
            Service service,
            Set<String> hosts,
            Map<UserDefinedRouter, RuleHostCoverage> taking,
            List<String> middlewares,
            boolean hasAuth) {
        List<UserDefinedRouter> protecting =
                taking.keySet().stream().filter(this::isProtecting).toList();
        protecting.forEach(this::remember);
        if (!protecting.isEmpty()) {
            notes.add(new Note(
                    service.name().value(),
                    true,
                    "has paths that " + protecting.getFirst().shown()
                            + " protects. To keep clients from bypassing that router, Outrider does not serve"
                            + " these paths or the service's node-specific"
                            + " host name; "
                            + remedy(protecting.getFirst())));
        }
        return rankedRouters(
                service, hosts, taking.keySet(), protecting, middlewares, protecting.isEmpty() && !hasAuth);
    }

    private OfService rankedRouters(
            Service service,
            Set<String> hosts,
            Collection<UserDefinedRouter> taking,
            List<UserDefinedRouter> protecting,
            List<String> middlewares,
            boolean harmless) {
        List<String> own = Stream.concat(
                        protecting.stream()
                                .flatMap(router -> RulesAtAliases.of(router, service).orElseThrow().stream()),
                        protectedWithin(service, hosts).stream())
                .toList();
        if (!own.isEmpty()) {
            restrict(
                    service,
                    own,
                    protecting.isEmpty()
                            ? service.hasLocal()
                            : protecting.stream().allMatch(router -> concernsPeers(service, router)));
        }
        // Only the other node can tell whether further middlewares match its routers'. It then reports nothing.
        Optional<Protection> elsewhere =
                peers.of(service).filter(_ -> !service.isDeclaredOpen() && !authenticates(service));
        elsewhere.ifPresent(protection -> {
            restricted.add(service.name());
            closed.add(protection.closed(service));
        });
        if (elsewhere.filter(protection -> protection.rules().isEmpty()).isPresent()) {
            return withoutRouters(service);
        }
        List<String> except = Stream.of(
                        own.stream(),
                        elsewhere.stream().flatMap(protection -> protection.rules().stream()),
                        lastResorts(service, taking))
                .flatMap(Function.identity())
                .distinct()
                .toList();
        int length = new OfService(true, true, true, 0, except, middlewares)
                .rule(rules.ofNames(service))
                .length();
        RouterPriorityPlanner.Rank rank =
                new RouterPriorityPlanner(service, hosts, taking, userConfig, notes::add).rank(length);
        int priority =
                Math.max(rank.priority(), catchAlls.above(hosts, rank.priority() == 0 ? length : rank.priority()));
        return new OfService(
                true,
                protecting.isEmpty() && elsewhere.isEmpty(),
                harmless && rank.alone(),
                priority,
                except,
                middlewares);
    }

    /** Where this node may use no backend of an open site, even a router that is meant to come last keeps its clients. */
    private Stream<String> lastResorts(Service service, Collection<UserDefinedRouter> taking) {
        boolean yields =
                service.backends().isEmpty() && (access(service) == Access.UNSAID || access(service) == Access.OPEN);
        return taking.stream()
                .filter(router -> yields && router.present() && router.priority() <= LAST)
                .filter(router -> !router.rule().takesUnnamedHosts() && isExcludable(router))
                .map(UserDefinedRouter::text);
    }

    /**
     * Returns rules for the hosts to exclude from the service's wildcards because a router of the user's protects them.
     * A wildcard would otherwise serve such a host without its access control while its container is stopped.
     */
    private List<String> protectedWithin(Service service, Set<String> own) {
        List<String> protectedHosts = service.hosts().stream()
                .filter(HostPattern::isWild)
                .flatMap(pattern -> byHost.keySet().stream().filter(pattern::takes))
                .filter(host -> !own.contains(host) && HostName.isValid(host) && isProtected(host))
                .distinct()
                .sorted()
                .toList();
        protectedHosts.forEach(host -> at(host).filter(this::isProtecting).forEach(this::remember));
        return protectedHosts.stream()
                .map(HostPattern::new)
                .map(TraefikRules::like)
                .toList();
    }

    /** A router for many hosts says nothing about the backends on other nodes. */
    private static boolean concernsPeers(Service service, UserDefinedRouter protecting) {
        return !protecting.isGuessed()
                && (service.hasLocal()
                        || (protecting.present() && !protecting.rule().takesUnnamedHosts()));
    }

    private OfService held(Service service, UserDefinedRouter protecting, boolean byTls) {
        remember(protecting);
        restrict(
                service,
                List.of(),
                concernsPeers(service, protecting)
                        && service.site().entryPoint().options().isEmpty());
        String why = byTls
                ? "your router has TLS options, which Traefik would drop if Outrider added a second router"
                        + " for the same host; remove your"
                        + " router to have Outrider serve the site"
                : remedy(protecting);
        OfService none = withoutRouters(service);
        boolean refused = none.priority() == RouterCoexistenceRules.ABOVE_LABELS;
        notes.add(new Note(
                service.name().value(),
                true,
                (refused
                                ? "refuses all requests for its protected paths, because its host is reserved for "
                                : "is" + " reserved for ")
                        + protecting.shown() + (isGone(protecting) ? ", which is gone," : "")
                        + " so that no client can bypass that router's protection; " + why));
        return none;
    }

    /** Requests for the paths that services.yaml protects are refused, since the user's router lacks that protection. */
    private OfService withoutRouters(Service service) {
        boolean refused =
                new RouterPriorityPlanner(service, hosts(service), List.of(), userConfig, notes::add).protectsPaths();
        return new OfService(
                false, false, false, refused ? RouterCoexistenceRules.ABOVE_LABELS : 0, List.of(), List.of());
    }

    /**
     * Returns true if a remembered router is known to be gone. Without the API, a router from labels may well still be
     * there.
     */
    private boolean isGone(UserDefinedRouter router) {
        return !router.present() && (userConfig.all() || router.name().endsWith("@" + FileConfigParser.PROVIDER));
    }

    private static String remedy(UserDefinedRouter router) {
        if (router.isGuessed()) {
            return "Outrider cannot read the file that defines the router, so it assumes that the router requires"
                    + " authentication; set traefik.api in"
                    + " watcher.yaml or, if the site is public,"
                    + " set 'middlewares: []' for the service in services.yaml";
        }
        if (router.isProbed()) {
            return "to have Outrider serve the site too, give the service its own authentication in services.yaml,"
                    + " or set 'middlewares: []' if the site is public";
        }
        if (!router.unknownKeys().isEmpty()) {
            return "Outrider does not know the router's setting " + String.join(", ", router.unknownKeys())
                    + ", which may restrict access; upgrade Outrider or, if the site is public,"
                    + " set 'middlewares: []' for the service in services.yaml";
        }
        if (router.tcpAccessControl().isPresent()) {
            return "that router has " + router.tcpAccessControl().get()
                    + ", which clients could bypass because Traefik would match Outrider's router first;"
                    + " in services.yaml, give the service its"
                    + " own authentication, or set 'middlewares: []' if the site is public";
        }
        List<String> named = router.middlewares();
        return "to have Outrider serve the site too, edit the service in services.yaml and set middlewares: "
                + (named.isEmpty() ? "[] if the site is public" : named + ", or [] if the site is public");
    }

    private void remember(UserDefinedRouter router) {
        if (!router.isGuessed()) {
            remembered.put(router.name(), router);
        }
    }

    private void missing(Service service, List<String> middlewares) {
        qualified(middlewares).stream()
                .filter(name -> userConfig.all() && !userConfig.middlewares().containsKey(name))
                .forEach(name -> notes.add(new Note(
                        service.name().value(),
                        true,
                        "needs the middleware '" + name
                                + "', which Traefik does not have, so Traefik does not serve it:"
                                + " define it, or take it out of middlewares")));
    }

    static List<String> qualified(List<String> middlewares) {
        return middlewares.stream()
                .map(name -> ConfigElement.qualified(name, FileConfigParser.PROVIDER))
                .toList();
    }

    private static Set<String> hosts(Service service) {
        return service.hosts().stream()
                .map(host -> HostPattern.sample(host.text()))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** Returns each host with {@code www.} added in front, or removed. */
    private static Stream<String> siblings(Set<String> hosts) {
        return hosts.stream().map(host -> host.startsWith("www.") ? host.substring(4) : "www." + host);
    }
}
