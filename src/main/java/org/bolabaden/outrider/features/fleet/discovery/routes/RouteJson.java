package org.bolabaden.outrider.features.fleet.discovery.routes;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.routes.AuthMiddlewarePresence;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.features.fleet.discovery.routes.HeaderHopRequirements.Level;
import org.bolabaden.outrider.features.fleet.ownership.AccessMiddleware;
import org.bolabaden.outrider.support.files.UnknownJsonKeys;
import org.bolabaden.outrider.support.json.JsonRecord;
import org.bolabaden.outrider.support.json.JsonRecordCodec;
import org.bolabaden.outrider.support.names.ClaimedHost;
import org.bolabaden.outrider.support.observe.PrintableText;

/**
 * Writes and reads a {@link NodeRoute} as JSON. {@code legs} has its router for each scheme.
 *
 * <p>An unknown key closes the route, so the known keys include those that releases up to 0.7.0 wrote: {@code secure},
 * {@code plain}, {@code priority} and {@code allowed} beside {@code legs}, and {@code excused} below it. The first four
 * count only in a stored route that has no {@code legs}.
 */
@RegisterForReflection(ignoreNested = false)
public record RouteJson(
        String host,
        String router,
        String service,
        int port,
        String rule,
        boolean whole,
        Optional<String> path,
        boolean login,
        boolean http2,
        boolean sticky,
        Instant since,
        Optional<Instant> gone,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean conditional,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) JsonNode notes,
        Optional<Map<String, Leg>> legs)
        implements JsonRecord {
    private static final int MAX_CAUSE = 2_000;
    private static final Set<String> OF_ROUTE = Set.of(
            "host router service port rule whole path priority secure plain login http2 sticky since allowed gone conditional legs"
                    .split(" "));
    private static final Set<String> OF_VARIANT =
            Set.of("priority highest tls_options needs door cause certain excused allowed repeated".split(" "));
    private static final int MAX_ACCESS_MIDDLEWARES = 100;
    private static final int MAX_NAME = 300;

    /** A route's router for one scheme. Default values are left out, because a node may have thousands of routes. */
    record Leg(
            int priority,
            Optional<Integer> highest,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String tlsOptions,
            Optional<String> needs,
            Optional<Boolean> door,
            Optional<String> cause,
            Optional<Boolean> certain,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> allowed,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> repeated)
            implements JsonRecord {
        static Leg of(OwnerRouter router) {
            HeaderHopRequirements needs = router.requirements();
            Optional<HeaderHopRequirements> said =
                    Optional.of(needs).filter(some -> !some.equals(HeaderHopRequirements.NONE));
            return new Leg(
                    router.priority(),
                    Optional.of(router.highest()).filter(highest -> highest != router.priority()),
                    router.tlsOptions(),
                    said.map(some -> word(some.level())),
                    // By this a peer of 0.8.0 sends requests only to the entry point for clients, as later ones always
                    // do.
                    Optional.of(true),
                    said.map(HeaderHopRequirements::cause),
                    said.map(HeaderHopRequirements::certain),
                    needs.allowed(),
                    needs.repeated());
        }

        /** Returns how the route depends on the client's address; empty for a word of a later release. */
        Optional<Level> level() {
            return Stream.of(Level.values())
                    .filter(level -> word(level).equals(needs.orElse(word(Level.NOTHING))))
                    .findFirst();
        }

        OwnerRouter toRouter() {
            return new OwnerRouter(
                    priority,
                    highest.orElse(priority),
                    tlsOptions,
                    new HeaderHopRequirements(
                            level().orElse(Level.UNKNOWN),
                            allowed,
                            repeated,
                            PrintableText.line(cause.orElse(""), MAX_CAUSE),
                            certain.orElse(false)));
        }

        private static String word(Level level) {
            return level.name().toLowerCase(Locale.ROOT);
        }
    }

    /** What a stored route without {@code legs} has in their place. */
    record Flat(boolean secure, boolean plain, int priority, List<String> allowed) implements JsonRecord {
        Map<String, Leg> toLegs() {
            Leg leg = Leg.of(new OwnerRouter(priority, priority, "", HeaderHopRequirements.NONE.allowing(allowed)));
            return Stream.of(EntryPointScheme.values())
                    .filter(scheme -> scheme == EntryPointScheme.HTTPS ? secure : plain)
                    .collect(Collectors.toMap(EntryPointScheme::word, _ -> leg));
        }
    }

    /** What a release may ignore of a route. */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    record Notes(
            String copies,
            String guard,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean beforeRedirect,
            List<Guard> guards)
            implements JsonRecord {
        static final Notes NONE = new Notes("", "", false, List.of());

        static Notes of(NodeRoute route) {
            return new Notes(
                    route.copyPolicy().reportedWord(),
                    route.auth() == AuthMiddlewarePresence.LOGIN ? route.auth().word() : "",
                    route.variant(EntryPointScheme.HTTP)
                            .filter(OwnerRouter::beforeRedirect)
                            .isPresent(),
                    route.access().named().stream()
                            .map(one -> new Guard(one.kind(), one.name(), one.fingerprint()))
                            .toList());
        }

        AuthMiddlewarePresence auth() {
            return guard.equals(AuthMiddlewarePresence.LOGIN.word())
                    ? AuthMiddlewarePresence.LOGIN
                    : AuthMiddlewarePresence.OTHER;
        }

        List<AccessMiddleware> accessControl() {
            return guards.stream()
                    .limit(MAX_ACCESS_MIDDLEWARES)
                    .map(one -> new AccessMiddleware(
                            PrintableText.line(one.kind, MAX_NAME),
                            PrintableText.line(one.name, MAX_NAME),
                            PrintableText.line(one.fingerprint, MAX_NAME)))
                    .toList();
        }
    }

    record Guard(
            String kind,
            String name,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String fingerprint) implements JsonRecord {}

    public static ObjectNode write(NodeRoute route) {
        Map<String, Leg> legs = new LinkedHashMap<>();
        route.variants().forEach((scheme, router) -> legs.put(scheme.word(), Leg.of(router)));
        return JsonRecordCodec.tree(new RouteJson(
                route.host().text(),
                route.router(),
                route.service(),
                route.port(),
                route.rule(),
                route.whole(),
                Optional.of(route.path().orElse("/")),
                route.login(),
                route.http2(),
                route.sticky(),
                route.since(),
                route.gone(),
                route.path().isEmpty(),
                JsonRecordCodec.tree(Notes.of(route)),
                Optional.of(legs)));
    }

    /** Reads a route; empty if the JSON describes none that is safe to put into a proxy's configuration. */
    public static Optional<NodeRoute> read(JsonNode json) {
        try {
            return Optional.of(JsonRecordCodec.read(json, RouteJson.class).toRoute(json))
                    .filter(NodeRouteValidator::canBe);
        } catch (IllegalArgumentException nonsense) {
            return Optional.empty();
        }
    }

    private NodeRoute toRoute(JsonNode json) {
        Notes noted = JsonRecordCodec.readIfValid(notes, Notes.class).orElse(Notes.NONE);
        return new NodeRoute(
                        router,
                        service,
                        port,
                        rule,
                        new ClaimedHost(host),
                        whole,
                        conditional ? Optional.empty() : Optional.of(path.orElse("/")),
                        login ? noted.auth() : AuthMiddlewarePresence.NONE,
                        http2,
                        sticky,
                        variants(json, noted),
                        since,
                        gone)
                .with(CopyPolicy.reported(noted.copies));
    }

    private Map<EntryPointScheme, OwnerRouter> variants(JsonNode json, Notes noted) {
        Map<String, Leg> all =
                legs.orElseGet(() -> JsonRecordCodec.read(json, Flat.class).toLegs());
        Map<EntryPointScheme, OwnerRouter> variants = new EnumMap<>(EntryPointScheme.class);
        for (EntryPointScheme scheme : EntryPointScheme.values()) {
            Leg leg = all.get(scheme.word());
            if (leg != null) {
                OwnerRouter owner = scheme == EntryPointScheme.HTTP && noted.beforeRedirect
                        ? leg.toRouter().asBeforeRedirect()
                        : leg.toRouter();
                OwnerRouter guarded = variants.isEmpty() ? owner.withAccessControl(noted.accessControl()) : owner;
                variants.put(scheme, closedIfUnknown(guarded, json, scheme, leg));
            }
        }
        return variants;
    }

    private static OwnerRouter closedIfUnknown(OwnerRouter router, JsonNode route, EntryPointScheme scheme, Leg leg) {
        List<String> unknown = new ArrayList<>(UnknownJsonKeys.beyond(route, OF_ROUTE));
        unknown.addAll(UnknownJsonKeys.beyond(route.path("legs").path(scheme.word()), OF_VARIANT));
        if (leg.level().isEmpty()) {
            unknown.add("the value of needs");
        }
        String cause = "its route has a setting that this release does not know (" + String.join(", ", unknown)
                + "); upgrade this node";
        return unknown.isEmpty()
                ? router
                : router.with(
                        HeaderHopRequirements.of(Level.UNKNOWN, cause, true)
                                .allowing(router.requirements().allowed()),
                        router.highest());
    }
}
