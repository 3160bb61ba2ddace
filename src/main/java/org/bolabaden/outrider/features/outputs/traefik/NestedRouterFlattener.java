package org.bolabaden.outrider.features.outputs.traefik;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.features.fleet.traefik.TraefikApi;
import org.bolabaden.outrider.features.fleet.traefik.model.ConfigElement;
import org.bolabaden.outrider.features.fleet.traefik.model.EntryPoint;
import org.bolabaden.outrider.features.fleet.traefik.model.EntryPointsForTlsRouters;
import org.bolabaden.outrider.features.fleet.traefik.model.Middleware;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.fleet.traefik.model.RouterChain;
import org.bolabaden.outrider.features.fleet.traefik.model.RouterChain.Step;
import org.bolabaden.outrider.features.fleet.traefik.model.RouterChainResolver;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.features.outputs.traefik.UserDefinedRouter.Overlap;

/**
 * Flattens the user's routers for the planner. A router gets the middlewares of its services too. A child router
 * becomes a router of its own, with its parents' rules and middlewares.
 */
public final class NestedRouterFlattener {
    private final TraefikConfig config;
    private final NodeSettings.Traefik traefik;
    private final List<EntryPoint> ours;
    private final Map<String, Set<String>> listening = new HashMap<>();

    private NestedRouterFlattener(TraefikConfig config, NodeSettings.Traefik traefik) {
        this.config = config;
        this.traefik = traefik;
        this.ours = entryPointsOfOurs(config, traefik);
        config.http()
                .routers()
                .values()
                .forEach(router -> listening
                        .computeIfAbsent(router.shortName(), first -> new HashSet<>())
                        .addAll(router.entryPoints()));
    }

    public static List<UserDefinedRouter> of(TraefikConfig config, NodeSettings.Traefik traefik) {
        NestedRouterFlattener http = new NestedRouterFlattener(config, traefik);
        Set<String> secure = http.ours.isEmpty()
                ? Set.of(traefik.httpsEntryPoint().orElse(EntryPointsForTlsRouters.USUAL))
                : http.ours.stream().map(EntryPoint::name).collect(Collectors.toSet());
        return Stream.concat(
                        http.all().stream(),
                        new AccessRestrictedTcpRouters(config, secure).all().distinct())
                .toList();
    }

    /**
     * Returns the entry points at which Outrider's routers serve: the one that the settings name, or else the default
     * ones.
     */
    private static List<EntryPoint> entryPointsOfOurs(TraefikConfig config, NodeSettings.Traefik traefik) {
        boolean marked = config.entryPoints().values().stream().anyMatch(EntryPoint::asDefault);
        Optional<String> named = traefik.httpsEntryPoint().or(traefik::httpEntryPoint);
        return config.entryPoints().values().stream()
                .filter(one -> named.map(one.name()::equals)
                        .orElseGet(() -> marked
                                ? one.asDefault()
                                : !one.udp() && !one.name().equals("traefik")))
                .filter(one -> one.redirect().isEmpty())
                .toList();
    }

    private List<UserDefinedRouter> all() {
        RouterChainResolver resolver = new RouterChainResolver(config);
        Map<String, UserDefinedRouter> routers = new LinkedHashMap<>();
        config.http().routers().values().stream()
                .filter(router -> !router.provider().equals(TraefikApi.INTERNAL)
                        && router.parentRefs().isEmpty())
                .flatMap(root -> (root.entryPoints().isEmpty() ? List.of("") : root.entryPoints())
                        .stream().flatMap(entryPoint -> resolver.chainsOf(root, entryPoint).stream()))
                .flatMap(chain ->
                        IntStream.rangeClosed(1, chain.routers().size()).mapToObj(depth -> upTo(depth, chain)))
                .forEach(router -> routers.merge(router.name(), router, NestedRouterFlattener::both));
        // Add the child routers whose parent is at a provider that Outrider cannot see. Their own rules may still name
        // the hosts that they protect.
        config.http().routers().values().stream()
                .filter(child -> !config.http().routers().keySet().containsAll(child.parentRefs()))
                .flatMap(child -> resolver.chainsOf(child, "").stream())
                .map(chain -> upTo(chain.routers().size(), chain))
                .filter(router -> !router.takesEveryHost())
                .forEach(router -> routers.merge(router.name(), router, NestedRouterFlattener::both));
        return List.copyOf(routers.values());
    }

    /** Merges the first {@code depth} routers of a chain of parent and child routers into one router. */
    private UserDefinedRouter upTo(int depth, RouterChain chain) {
        List<Router> routers = chain.routers().subList(0, depth);
        List<String> names = routers.stream().map(Router::name).toList();
        Router root = routers.getFirst();
        boolean whole = depth == chain.routers().size();
        List<Step> steps = chain.steps().stream()
                .filter(step -> switch (step.source()) {
                    case ENTRY_POINT -> mayProtect(step.middleware()) && isBypassedByOurs(step, root);
                    case ROUTER -> names.contains(step.owner());
                    case SERVICE -> whole;
                })
                .toList();
        Stream<ConfigElement> passed = Stream.<Stream<? extends ConfigElement>>of(
                        routers.stream(),
                        steps.stream().map(Step::middleware).filter(middleware -> !middleware.controlsAccess()),
                        chain.services().stream()
                                .filter(service -> whole && !service.type().equals("internal")))
                .flatMap(elements -> elements);
        List<String> middlewares = Stream.concat(
                        steps.stream().map(Step::listedAs), passed.flatMap(NestedRouterFlattener::unknownKeys))
                .distinct()
                .toList();

        UserDefinedRouter merged = UserDefinedRouter.of(
                String.join(" > ", names), rule(routers, chain), middlewares, root.hasOwnTlsOptions(), root.priority());
        return merged.isCatchAll() ? merged.with(overlap(root, steps)) : merged;
    }

    private Overlap overlap(Router root, List<Step> steps) {
        boolean tls = root.tlsOptions().isPresent();
        Optional<String> named = traefik.httpsEntryPoint().or(traefik::httpEntryPoint);
        if (named.isPresent()) {
            return root.entryPoints().isEmpty() || root.entryPoints().contains(named.get())
                    ? overlapByTls(tls)
                    : Overlap.NONE;
        }
        Set<String> at = listening.getOrDefault(root.shortName(), Set.of());
        if (at.isEmpty()
                || (!ours.isEmpty() && ours.stream().map(EntryPoint::name).allMatch(at::contains))) {
            return overlapByTls(tls);
        }
        // The usual redirection from port 80 sends clients on to Outrider's routers.
        return at.size() == 1
                        && steps.stream().anyMatch(step -> step.middleware().redirects())
                ? Overlap.NONE
                : Overlap.SOME;
    }

    /** An entry point may give TLS to a router that has none. Only the API shows that. */
    private Overlap overlapByTls(boolean tls) {
        if (tls == traefik.httpsEntryPoint().isPresent()) {
            return Overlap.ALL;
        }
        return tls || ours.isEmpty() ? Overlap.SOME : Overlap.NONE;
    }

    private static boolean mayProtect(Middleware middleware) {
        return middleware.controlsAccess() || !middleware.unknownKeys().isEmpty();
    }

    private static Stream<String> unknownKeys(ConfigElement element) {
        return element.unknownKeys().stream().map(key -> UserDefinedRouter.UNKNOWN_KEY + key + " in " + element.name());
    }

    /**
     * Returns true if Outrider's routers would let clients bypass a middleware that the user's router gets from its
     * entry point. They would if they listen at an entry point that has neither that middleware nor that router.
     */
    private boolean isBypassedByOurs(Step step, Router root) {
        return ours.stream()
                .filter(entryPoint ->
                        !listening.getOrDefault(root.shortName(), Set.of()).contains(entryPoint.name()))
                .anyMatch(entryPoint ->
                        entryPoint.middlewares().stream().map(root::qualify).noneMatch(step.listedAs()::equals));
    }

    /**
     * Joins the rules of a chain of parent and child routers with {@code &&}. It stops after a router that rewrites
     * paths, since later rules say nothing about the path that the client sent.
     */
    private static String rule(List<Router> routers, RouterChain chain) {
        List<String> rules = new ArrayList<>();
        for (Router router : routers) {
            rules.add(router.ruleText());
            if (chain.steps().stream()
                    .anyMatch(step -> step.owner().equals(router.name())
                            && step.middleware().rewritesPath())) {
                break;
            }
        }
        return rules.size() == 1 ? rules.getFirst() : rules.stream().collect(Collectors.joining(") && (", "(", ")"));
    }

    private static UserDefinedRouter both(UserDefinedRouter one, UserDefinedRouter other) {
        List<String> middlewares = Stream.concat(one.middlewares().stream(), other.middlewares().stream())
                .distinct()
                .toList();
        return new UserDefinedRouter(
                one.name(), one.text(), one.rule(), middlewares, one.ownTls(), one.priority(), true, one.overlap());
    }
}
