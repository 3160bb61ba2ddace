package org.bolabaden.outrider.fleet.discovery.routes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.config.registry.routes.AuthMiddlewarePresence;
import org.bolabaden.outrider.config.registry.routes.CopyPolicy;
import org.bolabaden.outrider.config.registry.routes.EntryPointScheme;
import org.bolabaden.outrider.fleet.ownership.AccessMiddleware;
import org.bolabaden.outrider.support.files.UnknownJsonKeys;
import org.bolabaden.outrider.support.names.ClaimedHost;
import org.bolabaden.outrider.support.observe.PrintableText;

/**
 * Writes and reads a {@link NodeRoute} as JSON. {@code legs} has its router for each scheme.
 *
 * <p>An unknown key closes the route, so the known keys include those that releases up to 0.7.0 wrote: {@code secure},
 * {@code plain}, {@code priority} and {@code allowed} beside {@code legs}, and {@code excused} below it. The first four
 * count only in a stored route that has no {@code legs}.
 */
public final class RouteJson {
    private static final int MAX_CAUSE = 2_000;
    private static final Set<String> OF_ROUTE = Set.of(
            "host router service port rule whole path priority secure plain login http2 sticky since allowed gone conditional legs"
                    .split(" "));
    private static final Set<String> OF_VARIANT =
            Set.of("priority highest tls_options needs door cause certain excused allowed repeated".split(" "));
    private static final Set<String> LEVELS = Set.of("nothing", "forwarded", "address", "unknown");

    private static final String BEFORE_REDIRECT = "before_redirect";

    private static final String GUARDS = "guards";
    private static final int MAX_ACCESS_MIDDLEWARES = 100;
    private static final int MAX_NAME = 300;

    private RouteJson() {}

    public static void write(NodeRoute route, ObjectNode into) {
        into.put("host", route.host().text())
                .put("router", route.router())
                .put("service", route.service())
                .put("port", route.port())
                .put("rule", route.rule())
                .put("whole", route.whole())
                .put("path", route.path().orElse("/"))
                .put("login", route.login())
                .put("http2", route.http2())
                .put("sticky", route.sticky())
                .put("since", route.since().toString());
        route.gone().ifPresent(gone -> into.put("gone", gone.toString()));
        if (route.path().isEmpty()) {
            into.put("conditional", true);
        }
        if (route.copyPolicy().isSaid()) {
            into.withObjectProperty("notes").put("copies", route.copyPolicy().word());
        }
        if (route.auth() == AuthMiddlewarePresence.LOGIN) {
            into.withObjectProperty("notes").put("guard", route.auth().word());
        }
        if (route.variant(EntryPointScheme.HTTP)
                .filter(OwnerRouter::beforeRedirect)
                .isPresent()) {
            into.withObjectProperty("notes").put(BEFORE_REDIRECT, true);
        }
        route.access()
                .named()
                .forEach(middleware -> write(
                        middleware,
                        into.withObjectProperty("notes")
                                .withArrayProperty(GUARDS)
                                .addObject()));
        ObjectNode variants = into.putObject("legs");
        route.variants().forEach((scheme, router) -> write(router, variants.putObject(scheme.word())));
    }

    private static void write(AccessMiddleware middleware, ObjectNode into) {
        into.put("kind", middleware.kind()).put("name", middleware.name());
        if (!middleware.fingerprint().isEmpty()) {
            into.put("fingerprint", middleware.fingerprint());
        }
    }

    /**
     * Writes a route's settings for one scheme as JSON. Default values are left out, because a node may have thousands
     * of routes.
     */
    private static void write(OwnerRouter router, ObjectNode into) {
        HeaderHopRequirements requirements = router.requirements();
        into.put("priority", router.priority());
        if (router.highest() != router.priority()) {
            into.put("highest", router.highest());
        }
        if (!router.tlsOptions().isEmpty()) {
            into.put("tls_options", router.tlsOptions());
        }
        if (!requirements.equals(HeaderHopRequirements.NONE)) {
            into.put("needs", requirements.level().name().toLowerCase(Locale.ROOT))
                    .put("door", requirements.exactEntryPoint())
                    .put("cause", requirements.cause())
                    .put("certain", requirements.certain());
            requirements.allowed().forEach(into.putArray("allowed")::add);
            requirements.repeated().forEach(into.putArray("repeated")::add);
        }
    }

    /** Reads a route; empty if the JSON describes none that is safe to put into a proxy's configuration. */
    public static Optional<NodeRoute> read(JsonNode from) {
        try {
            NodeRoute route = new NodeRoute(
                    from.path("router").asText(),
                    from.path("service").asText(),
                    from.path("port").asInt(),
                    from.path("rule").asText(),
                    new ClaimedHost(from.path("host").asText()),
                    from.path("whole").asBoolean(),
                    from.path("conditional").asBoolean()
                            ? Optional.empty()
                            : Optional.of(from.path("path").asText("/")),
                    auth(from),
                    from.path("http2").asBoolean(),
                    from.path("sticky").asBoolean(),
                    variants(from),
                    Instant.parse(from.path("since").asText()),
                    from.has("gone")
                            ? Optional.of(Instant.parse(from.path("gone").asText()))
                            : Optional.empty());
            return Optional.of(route.with(CopyPolicy.reported(
                            from.path("notes").path("copies").asText())))
                    .filter(NodeRouteValidator::canBe);
        } catch (IllegalArgumentException | DateTimeException nonsense) {
            return Optional.empty();
        }
    }

    private static AuthMiddlewarePresence auth(JsonNode route) {
        if (!route.path("login").asBoolean()) {
            return AuthMiddlewarePresence.NONE;
        }
        return route.at("/notes/guard").asText().equals(AuthMiddlewarePresence.LOGIN.word())
                ? AuthMiddlewarePresence.LOGIN
                : AuthMiddlewarePresence.OTHER;
    }

    private static Map<EntryPointScheme, OwnerRouter> variants(JsonNode route) {
        Map<EntryPointScheme, OwnerRouter> variants = new EnumMap<>(EntryPointScheme.class);
        int priority = route.path("priority").asInt();
        for (EntryPointScheme scheme : EntryPointScheme.values()) {
            if (route.path("legs").has(scheme.word())) {
                variants.put(scheme, variant(route.path("legs").path(scheme.word())));
            } else if (!route.has("legs")
                    && route.path(scheme == EntryPointScheme.HTTPS ? "secure" : "plain")
                            .asBoolean()) {
                variants.put(
                        scheme,
                        new OwnerRouter(
                                priority,
                                priority,
                                "",
                                HeaderHopRequirements.NONE.allowing(NodeRoutesJson.texts(route.path("allowed")))));
            }
        }
        if (route.path("notes").path(BEFORE_REDIRECT).asBoolean()) {
            variants.computeIfPresent(EntryPointScheme.HTTP, (_, router) -> router.asBeforeRedirect());
        }
        variants.keySet().stream()
                .findFirst()
                .ifPresent(main ->
                        variants.computeIfPresent(main, (_, router) -> router.withAccessControl(accessControl(route))));
        variants.replaceAll((scheme, router) ->
                closedIfUnknown(router, route, route.path("legs").path(scheme.word())));
        return variants;
    }

    private static List<AccessMiddleware> accessControl(JsonNode route) {
        return route.path("notes")
                .path(GUARDS)
                .valueStream()
                .limit(MAX_ACCESS_MIDDLEWARES)
                .map(one -> new AccessMiddleware(
                        PrintableText.line(one.path("kind").asText(), MAX_NAME),
                        PrintableText.line(one.path("name").asText(), MAX_NAME),
                        PrintableText.line(one.path("fingerprint").asText(), MAX_NAME)))
                .toList();
    }

    private static OwnerRouter closedIfUnknown(OwnerRouter router, JsonNode route, JsonNode from) {
        List<String> unknown = new ArrayList<>(UnknownJsonKeys.beyond(route, OF_ROUTE));
        unknown.addAll(UnknownJsonKeys.beyond(from, OF_VARIANT));
        if (!LEVELS.contains(from.path("needs").asText("nothing"))) {
            unknown.add("the value of needs");
        }
        String cause = "its route has a setting that this release does not know (" + String.join(", ", unknown)
                + "); upgrade this node";
        return unknown.isEmpty()
                ? router
                : router.with(
                        HeaderHopRequirements.of(HeaderHopRequirements.Level.UNKNOWN, cause, true)
                                .allowing(router.requirements().allowed()),
                        router.highest());
    }

    private static OwnerRouter variant(JsonNode from) {
        int priority = from.path("priority").asInt();
        return new OwnerRouter(
                priority,
                from.path("highest").asInt(priority),
                from.path("tls_options").asText(),
                new HeaderHopRequirements(
                        level(from.path("needs").asText("nothing")),
                        NodeRoutesJson.texts(from.path("allowed")),
                        NodeRoutesJson.texts(from.path("repeated")),
                        from.path("door").asBoolean(),
                        PrintableText.line(from.path("cause").asText(), MAX_CAUSE),
                        from.path("certain").asBoolean()));
    }

    /**
     * Parses how a route depends on the client's address. An unknown word from a later release gives {@code UNKNOWN},
     * for which no hop is safe.
     */
    private static HeaderHopRequirements.Level level(String word) {
        return switch (word) {
            case "nothing" -> HeaderHopRequirements.Level.NOTHING;
            case "forwarded" -> HeaderHopRequirements.Level.FORWARDED;
            case "address" -> HeaderHopRequirements.Level.ADDRESS;
            default -> HeaderHopRequirements.Level.UNKNOWN;
        };
    }
}
