package org.bolabaden.outrider.features.fleet.discovery.localroutes;

import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.DiscoveryRules;
import org.bolabaden.outrider.core.config.routes.AuthMiddlewarePresence;
import org.bolabaden.outrider.core.config.values.AddressRange;
import org.bolabaden.outrider.features.fleet.discovery.routes.HeaderHopRequirements;
import org.bolabaden.outrider.features.fleet.discovery.routes.HeaderHopRequirements.Level;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeAddresses;
import org.bolabaden.outrider.features.fleet.traefik.model.ConfigElement;
import org.bolabaden.outrider.features.fleet.traefik.model.EntryPoint;
import org.bolabaden.outrider.features.fleet.traefik.model.Middleware;
import org.bolabaden.outrider.features.fleet.traefik.model.Protocol;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.fleet.traefik.model.RouterChain;
import org.bolabaden.outrider.features.fleet.traefik.model.RouterChainResolver;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfigTree;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikService;
import org.bolabaden.outrider.support.files.Sha256;

/**
 * Decides under which conditions another node may forward a router's requests without the PROXY protocol. On this "hop
 * by headers" the owner sees the forwarding node's address in place of the client's. Pure.
 *
 * <p>The policy lists what is known to be safe, never what is known to be dangerous: a plugin, an unknown type and an
 * unknown key of any part on the request's path all need the client's own address.
 *
 * @param rules these name the middlewares that services.yaml declares harmless
 * @param entryPoint the entry point at which the requests arrive
 */
public record HeaderHopPolicy(DiscoveryRules rules, NodeAddresses nodes, EntryPoint entryPoint) {
    // These middleware types let in the same clients from any address. Rate limits count all clients of a node as
    // one, which refuses more and not less; lint names them.
    private static final Set<String> BLIND_TO_ADDRESSES = Set.of(
            "addprefix",
            "basicauth",
            "buffering",
            "circuitbreaker",
            "compress",
            "contenttype",
            "digestauth",
            "encodedcharacters",
            "errors",
            "grpcweb",
            "headers",
            "inflightreq",
            "passtlsclientcert",
            "ratelimit",
            "redirectregex",
            "redirectscheme",
            "replacepath",
            "replacepathregex",
            "retry",
            "stripprefix",
            "stripprefixregex");
    private static final Pattern ADDRESS_HEADER = Pattern.compile("(?i)x-forwarded-for|x-real-ip|forwarded");

    /**
     * Returns the remedy to list a middleware under {@code discovery.harmless} instead of setting up the PROXY hop;
     * empty text if the hop by headers would certainly let strangers in.
     */
    public static String orHarmless(HeaderHopRequirements requirements) {
        return requirements.certain()
                ? ""
                : ". Or, if its access decision does not depend on the client's address, name it under"
                        + " discovery.harmless in services.yaml";
    }

    /**
     * Returns the conditions under which a router's requests may be forwarded without the PROXY protocol. They follow
     * from the entry point, and from each router, middleware and service that the requests can pass.
     */
    HeaderHopRequirements requirements(List<RouterChain> chains) {
        Stream<HeaderHopRequirements> parts = chains.stream()
                .flatMap(chain -> Stream.of(
                                Stream.of(unknownKeys(entryPoint, "the entry point")),
                                chain.routers().stream().map(this::ofRouter),
                                chain.steps().stream()
                                        .filter(step -> !isHarmless(step))
                                        .map(this::ofStep),
                                chain.services().stream().map(this::ofService))
                        .flatMap(Function.identity()));
        return parts.reduce(ofLists(chains), HeaderHopRequirements::and);
    }

    /** Returns the fingerprints of the entry point's middlewares that Outrider does not understand. */
    List<String> accessControl(TraefikConfig config) {
        return RouterChainResolver.flatten(Protocol.HTTP, config.http().middlewares(), entryPoint.middlewares())
                .stream()
                .filter(middleware -> doubt(middleware).isPresent())
                .map(HeaderHopPolicy::fingerprint)
                .toList();
    }

    private boolean isHarmless(RouterChain.Step step) {
        return rules.isHarmless(step.middleware().name()) || rules.isHarmless(step.listedAs());
    }

    private HeaderHopRequirements ofRouter(Router router) {
        boolean byAddress = router.rule().stream()
                .flatMap(Rule::matchers)
                .anyMatch(matcher -> matcher.name().equals("clientip")
                        || (matcher.name().startsWith("header")
                                && ADDRESS_HEADER.matcher(matcher.argument()).matches()));
        if (byAddress) {
            return HeaderHopRequirements.of(
                    Level.ADDRESS, "the rule of " + router.shortName() + " matches on the client's address", true);
        }
        return router.rule().isEmpty()
                ? HeaderHopRequirements.of(
                        Level.ADDRESS, "the rule of " + router.shortName() + " cannot be read", false)
                : unknownKeys(router, "the router");
    }

    private HeaderHopRequirements ofService(TraefikService service) {
        return service.type().equals("internal") ? HeaderHopRequirements.NONE : unknownKeys(service, "the service");
    }

    private HeaderHopRequirements unknownKeys(ConfigElement element, String kind) {
        return element.unknownKeys().isEmpty() || rules.isHarmless(element.name())
                ? HeaderHopRequirements.NONE
                : HeaderHopRequirements.of(Level.ADDRESS, kind + " " + element.name() + unknown(element), false);
    }

    private static String unknown(ConfigElement element) {
        return " has a key that Outrider does not know (" + String.join(", ", element.unknownKeys()) + ")";
    }

    private HeaderHopRequirements ofStep(RouterChain.Step step) {
        Middleware middleware = step.middleware();
        Optional<String> doubt = doubt(middleware).map(why -> "the middleware " + middleware.name() + why);
        if (doubt.isEmpty()) {
            return HeaderHopRequirements.NONE;
        }
        if (step.source() == RouterChain.Source.ENTRY_POINT) {
            return HeaderHopRequirements.repeating(fingerprint(middleware), doubt.get());
        }
        return getsClientAddress(middleware)
                ? HeaderHopRequirements.of(
                        Level.FORWARDED,
                        "the auth middleware " + middleware.name() + " takes the client's address from X-Forwarded-For",
                        false)
                : HeaderHopRequirements.of(Level.ADDRESS, doubt.get(), false);
    }

    /**
     * Returns why a middleware may treat a node's address differently from the client's. Address lists are judged
     * together, by {@link #ofLists}.
     */
    private static Optional<String> doubt(Middleware middleware) {
        if (middleware.type().equals("plugin")) {
            return Optional.of(" is a plugin, which may depend on the client's address");
        }
        if (!middleware.unknownKeys().isEmpty()) {
            return Optional.of(unknown(middleware));
        }
        if (middleware.type().equals("forwardauth")) {
            return Optional.of(
                    " would tell its auth server a node's address in place of the client's (it is told the client's"
                            + " with trustForwardHeader, and the nodes in the entry point's forwardedHeaders.trustedIPs)");
        }
        return BLIND_TO_ADDRESSES.contains(middleware.type()) || isList(middleware)
                ? Optional.empty()
                : Optional.of(" is of a kind that Outrider does not know");
    }

    private boolean getsClientAddress(Middleware middleware) {
        return middleware.type().equals("forwardauth")
                && middleware.unknownKeys().isEmpty()
                && middleware.settings().at("trustForwardHeader").exists()
                && !entryPoint.notAppendXForwardedFor()
                && nodes.areAllIn(TraefikCapabilitiesReader.ranges(entryPoint.forwardedHeaders()));
    }

    /**
     * Judges the address lists of a router. The first node can apply one list in the owner's place, if every request
     * passes that list and it lets the nodes themselves in.
     */
    private HeaderHopRequirements ofLists(List<RouterChain> chains) {
        List<List<Middleware>> byChain =
                chains.stream().map(this::lists).distinct().toList();
        List<Middleware> lists =
                byChain.stream().flatMap(List::stream).distinct().toList();
        if (lists.isEmpty()) {
            return HeaderHopRequirements.NONE;
        }
        List<List<String>> ranges = lists.stream()
                .map(list -> list.settings().at("sourceRange").texts())
                .distinct()
                .toList();
        HeaderHopRequirements strategies =
                lists.stream().map(this::ofStrategy).reduce(HeaderHopRequirements.NONE, HeaderHopRequirements::and);
        String name = "the IP allowlist " + lists.stream().map(Middleware::name).collect(Collectors.joining(" with "));
        if (strategies.level() == Level.ADDRESS) {
            return strategies.allowing(ranges.stream().flatMap(List::stream).toList());
        }
        if (ranges.size() > 1 || byChain.contains(List.of())) {
            return HeaderHopRequirements.of(
                            Level.ADDRESS,
                            name + " is not the same for all requests of the route, so another node cannot apply it",
                            true)
                    .allowing(byChain.stream()
                            .flatMap(chain -> admittedByAll(chain).stream())
                            .distinct()
                            .toList());
        }
        return nodes.areAllIn(ranges.getFirst())
                ? HeaderHopRequirements.NONE.allowing(ranges.getFirst())
                : HeaderHopRequirements.of(
                                Level.ADDRESS, name + " would see a node's address, and does not allow all nodes", true)
                        .allowing(ranges.getFirst());
    }

    private static List<String> admittedByAll(List<Middleware> lists) {
        return lists.stream()
                .map(list -> list.settings().at("sourceRange").texts())
                .reduce(List.of(), AddressRange::narrowed);
    }

    private List<Middleware> lists(RouterChain chain) {
        return chain.steps().stream()
                .filter(step -> isList(step.middleware()) && !isHarmless(step))
                .map(RouterChain.Step::middleware)
                .toList();
    }

    /**
     * A list with {@code depth} or {@code excludedIPs} reads X-Forwarded-For, to which a hop adds an address. So the
     * list may judge a client differently than on one host. Strangers pass it if it counts by depth, or if it does not
     * exclude all nodes.
     */
    private HeaderHopRequirements ofStrategy(Middleware list) {
        TraefikConfigTree strategy = list.settings().at("ipStrategy");
        List<String> excluded = strategy.at("excludedIPs").texts();
        boolean counts = strategy.at("depth").node().asInt() > 0;
        return counts || !excluded.isEmpty()
                ? HeaderHopRequirements.of(
                        Level.ADDRESS,
                        "the IP allowlist " + list.name() + " reads X-Forwarded-For, to which a hop adds an address",
                        counts || !nodes.areAllIn(excluded))
                : HeaderHopRequirements.NONE;
    }

    static boolean isList(Middleware middleware) {
        return middleware.type().equals("ipallowlist") || middleware.type().equals("ipwhitelist");
    }

    /**
     * Returns the kind of middleware, such as an auth middleware, that may answer in place of the application when a
     * request passes one of these middleware chains.
     */
    static AuthMiddlewarePresence authOf(List<RouterChain> chains) {
        return chains.stream()
                .flatMap(chain -> chain.middlewares().stream())
                .filter(one -> one.controlsAccess() && !isList(one))
                .map(one -> one.type().matches("(basic|digest|forward)auth")
                        ? AuthMiddlewarePresence.LOGIN
                        : AuthMiddlewarePresence.OTHER)
                .max(Comparator.naturalOrder())
                .orElse(AuthMiddlewarePresence.NONE);
    }

    private static String fingerprint(Middleware middleware) {
        return fingerprint(middleware.type() + middleware.settings().node());
    }

    static String fingerprint(String definition) {
        return HexFormat.of().formatHex(Sha256.digest().digest(definition.getBytes(StandardCharsets.UTF_8)), 0, 8);
    }
}
