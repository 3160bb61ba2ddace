package org.bolabaden.outrider.oracle;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;

/**
 * What a set-up of {@link PatternSetUps} says about one request: which patterns may carry it to another node, and which
 * routers keep it from them. Outrider is not asked. Other set-ups have no such pattern, and no local-only host.
 */
record Patterns(SetUp setUp, ClientRequest visit) {
    /** The key of a container whose routers have a pattern, with the domain as its value. */
    static final String BELOW = "below";

    /** How the name ends of what stands among the containers for services.yaml. It has the next two keys. */
    static final String LISTED = "-listed";

    static final String ENTRIES = "entries";

    /** The hosts that {@code discovery.names} excludes. */
    static final String EXCLUDED = "excluded";

    /** How the name ends of the middleware that says {@code this-node-only}. */
    static final String HERE = "-here";

    /** A middleware that does not exist, so that Traefik disables its router. */
    static final String MISSING = "missing@file";

    static final List<String> ACCESS_CONTROLS = List.of("password@file", "sso@file", "lan@file", "protected@file");

    static String domainOf(String id) {
        return id + "p.example.org";
    }

    static String deeperDomainOf(String id) {
        return id + "d." + domainOf(id);
    }

    static boolean areIn(SetUp setUp) {
        return setUp.containers().findValue(BELOW) != null;
    }

    static Stream<String> listed(SetUp setUp, String key) {
        return texts(setUp.containers().path(setUp.id() + LISTED).path(key));
    }

    boolean isPattern(String router) {
        return containerOf(router).has(BELOW);
    }

    /**
     * Whether the router takes the host by a pattern alone, and no entry names a domain of which the host is a part.
     */
    boolean lacksAnEntry(String router) {
        JsonNode container = containerOf(router);
        return isPattern(router)
                && !container.toString().contains("Host(`" + host() + "`)")
                && !(hasEntry(container) && isInside(container));
    }

    boolean hasTlsOptions(String router) {
        return isPattern(router) && hasTlsOptions(setUp.router(router));
    }

    boolean isLocalOnly() {
        return listed(setUp, EXCLUDED).anyMatch(host()::equals)
                || named().anyMatch(container -> container.toString().contains(HERE));
    }

    /**
     * Whether a router for the host is protected and may take the request, or is disabled, or needs TLS passthrough.
     */
    boolean isKeptByANamedRouter() {
        return named().anyMatch(container ->
                container.has("tcp") || routers(container).anyMatch(router -> keeps(router) && mayTake(router)));
    }

    /**
     * Whether a router for the host may take the request. A login or list at the entry point protects each such router.
     */
    boolean mayGoToANamedRouter() {
        return named().flatMap(Patterns::routers).anyMatch(this::mayTake);
    }

    /**
     * Whether the host's own routers may leave the request to no container: they are disabled, or take only some
     * connections.
     */
    boolean isLeftByItsRouters() {
        return named().anyMatch(container -> container.toString().contains(MISSING)
                || (container.has("tcp")
                        && routers(container.get("tcp"))
                                .allMatch(router -> router.path("rule").asText().contains("&&"))));
    }

    /** Whether other nodes can only pass the host's connections through. */
    boolean isPassed() {
        return visit.tls() && named().anyMatch(container -> container.has("tcp") || setUp.asksForCertificate(host()));
    }

    /** Whether the host is below a deeper domain than the router's, whose pattern is not shared. */
    boolean isKeptByADeeperPattern(String router) {
        return setUp.containers()
                .valueStream()
                .filter(container -> isDeeper(container, containerOf(router)) && isInside(container))
                .anyMatch(
                        container -> !hasEntry(container) || routers(container).anyMatch(Patterns::staysAtHome));
    }

    /**
     * Whether a node that lacks the router must not lead the request to its container.
     *
     * @param chosen the router that the one Traefik chose
     */
    boolean isShut(String router, String chosen) {
        if (!isPattern(router)) {
            return isLocalOnly() && named().anyMatch(containerOf(router)::equals);
        }
        boolean forADeeperOne = lacksAnEntry(chosen) && isDeeper(containerOf(chosen), containerOf(router));
        boolean kept = named().flatMap(Patterns::routers).anyMatch(one -> keeps(one) && takesAll(one));
        return isLocalOnly() || ((lacksAnEntry(router) || forADeeperOne || kept) && !isLedToTheOwner(router));
    }

    /**
     * A name in any rule, or a deeper pattern, may bring the request to the pattern's node, whose Traefik then chooses
     * as the one Traefik does.
     */
    private boolean isLedToTheOwner(String router) {
        Stream<JsonNode> deeper = setUp.containers()
                .valueStream()
                .filter(one -> isDeeper(one, containerOf(router)) && hasEntry(one) && isInside(one));
        Stream<JsonNode> naming = setUp.containers()
                .valueStream()
                .filter(one -> names(one) && !one.toString().contains(MISSING));
        return Stream.concat(naming, deeper)
                .anyMatch(one -> !Collections.disjoint(
                        one.path("nodes").valueStream().map(JsonNode::asInt).toList(), setUp.owners(router)));
    }

    private static boolean keeps(JsonNode router) {
        return router.at("/tls/options").asText().equals("visitors@file")
                || texts(router.path("middlewares"))
                        .anyMatch(one -> ACCESS_CONTROLS.contains(one) || one.equals(MISSING));
    }

    /** Traefik decodes and cleans a path before it matches, so each spelling of it counts. */
    private boolean mayTake(JsonNode router) {
        return !router.path("rule").asText().contains("PathPrefix")
                || router.at("/tls/options").asText().equals("visitors@file")
                || visit.path().matches(".*/(a|%61)dmin.*");
    }

    private boolean takesAll(JsonNode router) {
        return visit.tls() && router.path("rule").asText().equals("Host(`" + host() + "`)");
    }

    private static boolean staysAtHome(JsonNode router) {
        return hasTlsOptions(router)
                || router.path("service").asText().equals("api@internal")
                || texts(router.path("entryPoints")).anyMatch("internal"::equals);
    }

    private static boolean hasTlsOptions(JsonNode router) {
        return router.path("tls").has("options");
    }

    private boolean hasEntry(JsonNode container) {
        return listed(setUp, ENTRIES).anyMatch(("*." + container.path(BELOW).asText())::equals);
    }

    /** The apex counts, since the one Traefik gives it only to a pattern that matches it. */
    private boolean isInside(JsonNode container) {
        return ("." + host()).endsWith("." + container.path(BELOW).asText());
    }

    private static boolean isDeeper(JsonNode container, JsonNode other) {
        return other.has(BELOW)
                && container
                        .path(BELOW)
                        .asText()
                        .endsWith("." + other.path(BELOW).asText());
    }

    /** The containers below a pattern that name the host. */
    private Stream<JsonNode> named() {
        return setUp.containers()
                .valueStream()
                .filter(container -> areIn(setUp) && container.has("nodes") && !container.has(BELOW))
                .filter(this::names);
    }

    private boolean names(JsonNode container) {
        return container.toString().contains("`" + host() + "`");
    }

    private JsonNode containerOf(String router) {
        return setUp.containers()
                .valueStream()
                .filter(container -> container.path("routers").has(router))
                .findFirst()
                .orElseGet(Yaml::object);
    }

    /** The host by which Traefik routes. */
    String host() {
        return visit.headers()
                .getOrDefault("Host", visit.host())
                .toLowerCase(Locale.ROOT)
                .replaceFirst(":\\d+$", "");
    }

    private static Stream<JsonNode> routers(JsonNode container) {
        return container.path("routers").valueStream();
    }

    private static Stream<String> texts(JsonNode list) {
        return list.valueStream().map(JsonNode::asText);
    }
}
