package org.bolabaden.outrider.features.fleet.discovery.routes;

import java.time.Instant;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.routes.AuthMiddlewarePresence;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.features.fleet.ownership.RouteClaim;
import org.bolabaden.outrider.features.fleet.traefik.model.HostPatterns;
import org.bolabaden.outrider.features.fleet.traefik.model.LabelConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.support.names.ClaimedHost;
import org.bolabaden.outrider.support.names.HostName;

/**
 * The requests for one host that a node's Traefik serves, and shares with the other nodes.
 *
 * @param router the router that takes them, with its provider; the one for HTTPS if there are two
 * @param service the Traefik service that it leads to, without its provider
 * @param port the port at which the application listens; 0 if Traefik does not show it
 * @param rule the rule of these requests, in the syntax of Traefik 3
 * @param whole true if the route takes every request for that host
 * @param path the path at which a check reaches the route; empty if the rule asks for more than host and path
 * @param auth the kind of middleware that may answer in place of the application
 * @param http2 true if the route needs HTTP/2 all the way
 * @param sticky true if a client stays with one container
 * @param variants the route's router for each scheme that it is served by, at least one
 * @param since when that node's Traefik first had the route
 * @param gone when the route disappeared; empty while it exists
 * @param copyPolicy its labels' setting for copies on other nodes
 */
public record NodeRoute(
        String router,
        String service,
        int port,
        String rule,
        ClaimedHost host,
        boolean whole,
        Optional<String> path,
        AuthMiddlewarePresence auth,
        boolean http2,
        boolean sticky,
        Map<EntryPointScheme, OwnerRouter> variants,
        Instant since,
        Optional<Instant> gone,
        CopyPolicy copyPolicy) {

    public NodeRoute {
        if (variants.isEmpty()) {
            throw new IllegalArgumentException("a route is served by HTTPS, by HTTP or by both");
        }
        variants = Collections.unmodifiableMap(new EnumMap<>(variants));
    }

    /** Creates a route whose labels have no setting for copies. */
    public NodeRoute(
            String router,
            String service,
            int port,
            String rule,
            ClaimedHost host,
            boolean whole,
            Optional<String> path,
            AuthMiddlewarePresence auth,
            boolean http2,
            boolean sticky,
            Map<EntryPointScheme, OwnerRouter> variants,
            Instant since,
            Optional<Instant> gone) {
        this(
                router,
                service,
                port,
                rule,
                host,
                whole,
                path,
                auth,
                http2,
                sticky,
                variants,
                since,
                gone,
                CopyPolicy.UNSAID);
    }

    /**
     * Returns true if an auth middleware may answer in the application's place. Any access middleware counts as
     * one.
     */
    public boolean login() {
        return auth != AuthMiddlewarePresence.NONE;
    }

    public Optional<OwnerRouter> variant(EntryPointScheme scheme) {
        return Optional.ofNullable(variants.get(scheme));
    }

    /** Returns HTTPS if the route has it, and else HTTP. Checks use this scheme. */
    public EntryPointScheme mainScheme() {
        return variants.keySet().iterator().next();
    }

    /**
     * Returns the address ranges that the route lets in, from the first scheme that has a list; empty if it lets in
     * all.
     */
    public List<String> allowed() {
        return variants.values().stream()
                .map(router -> router.requirements().allowed())
                .filter(ranges -> !ranges.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    /**
     * Returns the route's access control: its address list, its auth or similar middleware, and whether it depends on
     * the client's address.
     */
    public RouteClaim.AccessControl access() {
        boolean byAddress = variants.values().stream()
                .anyMatch(router -> router.requirements().level() != HeaderHopRequirements.Level.NOTHING);
        return new RouteClaim.AccessControl(
                allowed(), auth, byAddress, variant(mainScheme()).orElseThrow().accessControl());
    }

    /** Names the application. A container's service and port are no part of that: an update may change them. */
    public String application() {
        return "router " + router
                + (provider().equals(LabelConfigParser.PROVIDER) ? "" : ", service " + service + ", port " + port);
    }

    /** Returns the provider of the route's router, such as {@code docker}. */
    String provider() {
        return router.substring(router.lastIndexOf('@') + 1);
    }

    /** Returns the key that identifies the route as long as a node has it. */
    public String key() {
        return host + " " + router;
    }

    /** Returns the host name in Outrider's own requests to the route. */
    public String probeHost() {
        return host.isPattern()
                ? HostPatterns.example(Rule.asWritten(rule), host).orElse(host.sample())
                : host.text();
    }

    /** The host in a {@link #key}. */
    public static String hostOf(String key) {
        return key.substring(0, Math.max(0, key.indexOf(' ')));
    }

    public boolean isUnderSameRule(NodeRoute other) {
        return host.equals(other.host) && rule.equals(other.rule);
    }

    /** Returns true if the labels of both routes describe the same application. */
    public boolean isOfTheSame(NodeRoute other) {
        return application().equals(other.application()) && access().letsInLike(other.access());
    }

    public NodeRoute since(Instant first) {
        return with(variants, first, gone);
    }

    public NodeRoute gone(Instant when) {
        return with(variants, since, Optional.of(when));
    }

    /** Returns a copy of the route that is served by that scheme too. */
    public NodeRoute with(EntryPointScheme scheme, OwnerRouter router) {
        Map<EntryPointScheme, OwnerRouter> next = new EnumMap<>(variants);
        next.put(scheme, router);
        return with(next, since, gone);
    }

    /**
     * Returns the route of a node that redirects plain HTTP, without the variant that only stands for this redirection.
     */
    NodeRoute withoutRedirect() {
        boolean onlyRedirects = mainScheme() == EntryPointScheme.HTTPS
                && variant(EntryPointScheme.HTTP)
                        .filter(OwnerRouter::beforeRedirect)
                        .isEmpty();
        return onlyRedirects ? at(EntryPointScheme.HTTPS) : this;
    }

    /** Returns the route with only that one of its schemes. */
    public NodeRoute at(EntryPointScheme scheme) {
        return with(Map.of(scheme, variant(scheme).orElseThrow()), since, gone);
    }

    public NodeRoute with(CopyPolicy copyPolicy) {
        return new NodeRoute(
                router, service, port, rule, host, whole, path, auth, http2, sticky, variants, since, gone, copyPolicy);
    }

    private NodeRoute with(Map<EntryPointScheme, OwnerRouter> otherVariants, Instant first, Optional<Instant> end) {
        return new NodeRoute(
                router,
                service,
                port,
                rule,
                host,
                whole,
                path,
                auth,
                http2,
                sticky,
                otherVariants,
                first,
                end,
                copyPolicy);
    }

    /**
     * Returns a router's name as a part of a service's name, which HAProxy needs in ASCII. Other scripts are spelt as in
     * DNS, so that two such names stay apart.
     */
    public static String inServiceName(String router) {
        String name = router.replaceFirst("@[^@]*$", "").replaceAll("[^\\p{L}\\p{Mn}\\p{Mc}\\p{Nd}.-]", "-");
        return HostName.parse(name.replace("\u00df", "ss").replace('\u03c2', '\u03c3'))
                .filter(_ -> !name.matches("\\p{ASCII}*"))
                .orElse(name)
                .replaceAll("[^A-Za-z0-9.-]", "-");
    }
}
