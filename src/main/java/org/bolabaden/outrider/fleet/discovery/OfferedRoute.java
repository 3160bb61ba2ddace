package org.bolabaden.outrider.fleet.discovery;

import java.time.Instant;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.config.registry.Copies;
import org.bolabaden.outrider.config.registry.EdgeScheme;
import org.bolabaden.outrider.config.registry.RouteGuard;
import org.bolabaden.outrider.fleet.ownership.Claim;

/**
 * The requests for one host that a node's Traefik serves, and offers to serve for the other nodes.
 *
 * @param router the router that takes them, with its provider; the one for HTTPS if there are two
 * @param service the Traefik service that it leads to, without its provider
 * @param port the port at which the application listens; 0 if Traefik does not show it
 * @param rule the rule of these requests, in the syntax of Traefik 3
 * @param whole true if the route takes every request for that host
 * @param path the path at which a check reaches the route; empty if the rule asks for more than host and path
 * @param guard the kind of middleware that may answer in place of the application
 * @param http2 true if the route needs HTTP/2 all the way
 * @param sticky true if a visitor stays with one container
 * @param legs the route's router for each scheme that it is served by, at least one
 * @param since when that node's Traefik first had the route
 * @param gone when the route disappeared; empty while it exists
 * @param copies its labels' setting for copies on other nodes
 */
public record OfferedRoute(
        String router,
        String service,
        int port,
        String rule,
        String host,
        boolean whole,
        Optional<String> path,
        RouteGuard guard,
        boolean http2,
        boolean sticky,
        Map<EdgeScheme, OfferedLeg> legs,
        Instant since,
        Optional<Instant> gone,
        Copies copies) {

    public OfferedRoute {
        if (legs.isEmpty()) {
            throw new IllegalArgumentException("a route is served by HTTPS, by HTTP or by both");
        }
        legs = Collections.unmodifiableMap(new EnumMap<>(legs));
    }

    /** Creates a route whose labels have no setting for copies. */
    public OfferedRoute(
            String router,
            String service,
            int port,
            String rule,
            String host,
            boolean whole,
            Optional<String> path,
            RouteGuard guard,
            boolean http2,
            boolean sticky,
            Map<EdgeScheme, OfferedLeg> legs,
            Instant since,
            Optional<Instant> gone) {
        this(router, service, port, rule, host, whole, path, guard, http2, sticky, legs, since, gone, Copies.UNSAID);
    }

    /**
     * Returns true if a login may answer in the application's place. Any guarding middleware counts as a possible
     * login.
     */
    public boolean login() {
        return guard != RouteGuard.NONE;
    }

    Optional<OfferedLeg> leg(EdgeScheme scheme) {
        return Optional.ofNullable(legs.get(scheme));
    }

    /** Returns HTTPS if the route has it, and else HTTP. Checks use this scheme. */
    EdgeScheme mainScheme() {
        return legs.keySet().iterator().next();
    }

    /**
     * Returns the address ranges that the route lets in, from the first scheme that has a list; empty if it lets in
     * all.
     */
    List<String> allowed() {
        return legs.values().stream()
                .map(leg -> leg.needs().allowed())
                .filter(ranges -> !ranges.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    /**
     * Returns the route's guards: its address list, its login or similar middleware, and whether it depends on the
     * visitor's address.
     */
    Claim.Guard protection() {
        boolean byAddress = legs.values().stream().anyMatch(leg -> leg.needs().level() != HopNeeds.Level.NOTHING);
        return new Claim.Guard(
                allowed(), guard, byAddress, leg(mainScheme()).orElseThrow().guards());
    }

    /** Returns the labels' names for the container, for the user. */
    String application() {
        return "router " + router + ", service " + service + ", port " + port;
    }

    /** Returns the provider of the route's router, such as {@code docker}. */
    String provider() {
        return router.substring(router.lastIndexOf('@') + 1);
    }

    /** Returns the key that identifies the route as long as a node has it. */
    String key() {
        return host + " " + router;
    }

    /** The host in a {@link #key}. */
    static String hostOf(String key) {
        return key.substring(0, Math.max(0, key.indexOf(' ')));
    }

    boolean isUnderSameRule(OfferedRoute other) {
        return host.equals(other.host) && rule.equals(other.rule);
    }

    /** Returns true if the labels of both routes describe the same application. */
    boolean isOfTheSame(OfferedRoute other) {
        return router.equals(other.router)
                && service.equals(other.service)
                && port == other.port
                && protection().letsInLike(other.protection());
    }

    /**
     * Returns this route with what must survive from the previous reading of Traefik: when it was first seen, and
     * whether it may keep the hop by headers after an upgrade ({@link HopNeeds#excused}).
     */
    OfferedRoute after(OfferedRoute known) {
        Map<EdgeScheme, OfferedLeg> next = new EnumMap<>(legs);
        next.replaceAll((scheme, leg) -> known.leg(scheme)
                .map(before -> leg.with(leg.needs().after(before.needs()), leg.highest()))
                .orElse(leg));
        return with(next, known.since, gone);
    }

    OfferedRoute since(Instant first) {
        return with(legs, first, gone);
    }

    OfferedRoute gone(Instant when) {
        return with(legs, since, Optional.of(when));
    }

    /** Returns a copy of the route that is served by that scheme too. */
    OfferedRoute with(EdgeScheme scheme, OfferedLeg leg) {
        Map<EdgeScheme, OfferedLeg> next = new EnumMap<>(legs);
        next.put(scheme, leg);
        return with(next, since, gone);
    }

    /** Returns the route of a node that redirects plain HTTP, without the leg that only stands for this redirection. */
    OfferedRoute withoutRedirect() {
        boolean onlyRedirects = mainScheme() == EdgeScheme.HTTPS
                && leg(EdgeScheme.HTTP).filter(OfferedLeg::beforeRedirect).isEmpty();
        return onlyRedirects ? at(EdgeScheme.HTTPS) : this;
    }

    /** Returns the route with only that one of its schemes. */
    OfferedRoute at(EdgeScheme scheme) {
        return with(Map.of(scheme, leg(scheme).orElseThrow()), since, gone);
    }

    OfferedRoute with(Copies said) {
        return new OfferedRoute(
                router, service, port, rule, host, whole, path, guard, http2, sticky, legs, since, gone, said);
    }

    private OfferedRoute with(Map<EdgeScheme, OfferedLeg> otherLegs, Instant first, Optional<Instant> end) {
        return new OfferedRoute(
                router, service, port, rule, host, whole, path, guard, http2, sticky, otherLegs, first, end, copies);
    }
}
