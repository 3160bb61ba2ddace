package org.bolabaden.outrider.features.fleet.discovery.localroutes;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.features.fleet.discovery.routes.HeaderHopRequirements;
import org.bolabaden.outrider.features.fleet.discovery.routes.OwnerRouter;
import org.bolabaden.outrider.features.fleet.discovery.routes.WildcardRouter;
import org.bolabaden.outrider.features.fleet.traefik.model.EntryPoint;
import org.bolabaden.outrider.features.fleet.traefik.model.Middleware;
import org.bolabaden.outrider.features.fleet.traefik.model.Protocol;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.fleet.traefik.model.RouterChain;
import org.bolabaden.outrider.features.fleet.traefik.model.RouterChainResolver;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.features.fleet.traefik.model.RuleHostCoverage;
import org.bolabaden.outrider.features.fleet.traefik.model.TlsOptions;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.names.ClaimedHost;

/**
 * The routers at one of a node's two entry points for clients (HTTPS or plain HTTP), each with its
 * {@link HeaderHopRequirements}: the conditions under which another node may forward its requests without the PROXY
 * protocol. Pure.
 *
 * <p>Another node forwards a request for one route, but the owner's Traefik chooses among all its routers. So a route
 * also inherits the conditions of every router that may get its requests instead.
 */
final class RouterHopConditions {
    private final EntryPointScheme scheme;
    private final EntryPoint entryPoint;
    private final TraefikConfig config;
    private final Map<String, Judged> byName = new LinkedHashMap<>();
    private final Map<String, List<Router>> byHost = new HashMap<>();
    private final List<Router> wildcards = new ArrayList<>();

    private record Judged(List<RouterChain> chains, HeaderHopRequirements requirements) {}

    RouterHopConditions(
            EntryPointScheme scheme, TraefikConfig config, RouterChainResolver chains, HeaderHopPolicy policy) {
        this.scheme = scheme;
        this.entryPoint = policy.entryPoint();
        this.config = config;
        List<Router> working =
                config.http().routers().values().stream().filter(this::works).toList();
        for (Router router : working) {
            if (isAt(router, entryPoint) && !isRedirected(router)) {
                List<RouterChain> routerChains = chains.chainsOf(router, entryPoint.name());
                byName.put(router.name(), new Judged(routerChains, policy.requirements(routerChains)));
            }
            router.rule()
                    .filter(rule -> !rule.takesUnnamedHosts())
                    .ifPresentOrElse(
                            rule -> rule.hosts()
                                    .forEach(host -> byHost.computeIfAbsent(host, first -> new ArrayList<>())
                                            .add(router)),
                            () -> wildcards.add(router));
        }
    }

    private boolean works(Router router) {
        return router.enabled()
                && router.parentRefs().isEmpty()
                && !router.provider().equals("internal")
                && router.tlsOptions().isPresent() == (scheme == EntryPointScheme.HTTPS);
    }

    /**
     * Returns true if the router listens at this entry point but gets no request, because the entry point redirects
     * them all.
     */
    boolean isRedirected(Router router) {
        return works(router)
                && isAt(router, entryPoint)
                && router.priority() < entryPoint.redirectPriority().orElse(Long.MIN_VALUE);
    }

    private static boolean isAt(Router router, EntryPoint entryPoint) {
        return router.entryPoints().contains(entryPoint.name());
    }

    EntryPointScheme scheme() {
        return scheme;
    }

    EntryPoint entryPoint() {
        return entryPoint;
    }

    boolean has(Router router) {
        return byName.containsKey(router.name());
    }

    /**
     * Returns the chains of routers, middlewares and services that the router's requests can pass. The router must be
     * {@linkplain #has at this entry point}.
     */
    List<RouterChain> chainsOf(Router router) {
        return judged(router).chains();
    }

    /**
     * Returns this entry point's routers that name the host.
     *
     * @param name one name of it, if it is a pattern
     */
    Stream<Router> naming(ClaimedHost host, String name) {
        return (host.isPattern() ? mayTake(name) : byHost.getOrDefault(name, List.of()).stream()).filter(this::has);
    }

    /** Returns this entry point's routers whose rules match hosts without naming them, such as catch-alls. */
    Stream<WildcardRouter> wildcardRouters() {
        return wildcards.stream()
                .filter(this::has)
                .sorted(Comparator.comparing(Router::name))
                .map(router -> new WildcardRouter(router.shortName(), router.rule(), router.priority(), scheme));
    }

    /**
     * Finds a middleware of the entry point that would change the request again when it runs a second time, at the
     * owner.
     */
    Optional<Middleware> runsOnlyOnce() {
        return RouterChainResolver.flatten(Protocol.HTTP, config.http().middlewares(), entryPoint.middlewares())
                .stream()
                .filter(one -> one.rewritesPath()
                        || (one.type().endsWith("auth")
                                && one.settings().at("removeHeader").exists()))
                .findFirst();
    }

    /**
     * Returns what other nodes must know to forward a router's requests for one host: its priority, its TLS options,
     * and the conditions for the hop by headers. The router must be {@linkplain #has at this entry point}.
     *
     * @param shared tells whether another router is shared for that host too, so that its address list is enforced
     *     separately
     */
    OwnerRouter variant(Router router, String host, Predicate<Router> shared) {
        List<Router> taking = mayTake(host).filter(this::has).toList();
        // The forwarding node may parse a path differently from the owner, so a lower router may get the request here.
        // Find the lowest priority that it can fall to: that of a shared router for the whole host.
        int floor = taking.stream()
                .filter(other -> other.priority() <= router.priority() && shared.test(other))
                .filter(other -> other.rule()
                        .filter(rule -> rule.reach(host) == RuleHostCoverage.ALL)
                        .isPresent())
                .mapToInt(Router::priority)
                .max()
                .orElse(Integer.MIN_VALUE);
        HeaderHopRequirements requirements = judged(router).requirements();
        int highest = router.priority();
        for (Router other : taking) {
            boolean counts = shared.test(other) ? other.priority() >= router.priority() : other.priority() >= floor;
            HeaderHopRequirements inherited =
                    counts && !other.equals(router) ? inherited(other, shared.test(other)) : HeaderHopRequirements.NONE;
            requirements = requirements.and(inherited);
            highest = inherited.level() == HeaderHopRequirements.Level.ADDRESS
                    ? Math.max(highest, other.priority())
                    : highest;
        }
        return new OwnerRouter(router.priority(), highest, tlsOptions(router), requirements);
    }

    /**
     * Returns the TLS options that are in force for the router. If two routers of a host differ in theirs, Traefik
     * 3.7.3 and later rename both and give them the default options, for all their hosts. A router of Outrider's with
     * the written options would then make Traefik answer 421. A conflict with Outrider's own router does not count,
     * because that ends as soon as this router has the written options.
     */
    String tlsOptions(Router router) {
        boolean conflicts = router.name().startsWith(entryPoint.name() + "-conflicted-")
                && router.rule().stream()
                        .flatMap(rule -> rule.hosts().stream())
                        .flatMap(host -> byHost.getOrDefault(host, List.of()).stream())
                        .filter(other ->
                                isAt(other, entryPoint) && other.tlsOptions().isPresent())
                        .anyMatch(other -> !other.tlsOptions().equals(router.tlsOptions()));
        return conflicts ? TlsOptions.DEFAULT : router.tlsOptions().orElse("");
    }

    /**
     * Returns the conditions for the hop by headers that a route inherits from {@code other}, a router that may get the
     * route's requests. If that router has an address list and is not shared, only the owner can apply the list, and
     * must see the client's own address.
     */
    private HeaderHopRequirements inherited(Router other, boolean shared) {
        HeaderHopRequirements requirements = judged(other).requirements();
        return shared || requirements.allowed().isEmpty()
                ? requirements
                : requirements.and(HeaderHopRequirements.of(
                        HeaderHopRequirements.Level.ADDRESS,
                        "the router " + other.shortName() + " has an IP allowlist and is local only",
                        true));
    }

    private Stream<Router> mayTake(String host) {
        return Stream.concat(
                byHost.getOrDefault(host, List.of()).stream(),
                wildcards.stream()
                        .filter(router -> router.rule()
                                .orElseGet(() -> Rule.readOrGuess(router.ruleText()))
                                .mayTake(host)));
    }

    private Judged judged(Router router) {
        return Objects.requireNonNull(byName.get(router.name()));
    }
}
