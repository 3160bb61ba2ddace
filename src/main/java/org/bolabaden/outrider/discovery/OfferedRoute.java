package org.bolabaden.outrider.discovery;

import java.time.Instant;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.registry.Copies;
import org.bolabaden.outrider.registry.EdgeScheme;
import org.bolabaden.outrider.registry.RouteGuard;

/**
 * Requests for one host that a node's Traefik takes, and offers to take from the other nodes.
 *
 * @param router that takes them, with its provider; the one for HTTPS where there are two
 * @param service that it leads to, without its provider
 * @param port at which the application listens; 0: Traefik does not say
 * @param rule which requests they are, in the syntax of Traefik 3
 * @param whole whether it takes every request for that host
 * @param path at which a check reaches it; empty: the rule asks for more than host and path
 * @param guard what may answer in place of the application
 * @param http2 whether it needs HTTP/2 all the way
 * @param sticky whether a visitor stays with one container
 * @param legs the schemes that it is served by, at least one
 * @param since when that node's Traefik had it first
 * @param gone when it had it no longer; empty: it has it
 * @param copies what its labels say of its copies on other nodes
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

    /** One whose labels say nothing of its copies. */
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

    /** Whether an answer may come from a login: every guard may be one. */
    public boolean login() {
        return guard != RouteGuard.NONE;
    }

    Optional<OfferedLeg> leg(EdgeScheme scheme) {
        return Optional.ofNullable(legs.get(scheme));
    }

    /** HTTPS where it has that. Checks go by this scheme. */
    EdgeScheme mainScheme() {
        return legs.keySet().iterator().next();
    }

    /** The address ranges that it lets in, by the first scheme that has a list; empty: all addresses. */
    List<String> allowed() {
        return legs.values().stream()
                .map(leg -> leg.needs().allowed())
                .filter(ranges -> !ranges.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    /** The provider that gave it to Traefik: {@code docker}. */
    String provider() {
        return router.substring(router.lastIndexOf('@') + 1);
    }

    /** What identifies it for as long as a node has it. */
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

    /** Whether the labels of both describe one application. */
    boolean isOfTheSame(OfferedRoute other) {
        return router.equals(other.router)
                && service.equals(other.service)
                && port == other.port
                && allowed().equals(other.allowed());
    }

    /** The same with what carries over from an earlier look: its age, and its excuses. */
    OfferedRoute after(OfferedRoute known) {
        Map<EdgeScheme, OfferedLeg> next = new EnumMap<>(legs);
        next.replaceAll((scheme, leg) -> known.leg(scheme)
                .map(before -> leg.with(leg.needs().after(before.needs()), leg.highest()))
                .orElse(leg));
        return with(next, known.since, gone);
    }

    OfferedRoute gone(Instant when) {
        return with(legs, since, Optional.of(when));
    }

    /** The same, served by that scheme too. */
    OfferedRoute with(EdgeScheme scheme, OfferedLeg leg) {
        Map<EdgeScheme, OfferedLeg> next = new EnumMap<>(legs);
        next.put(scheme, leg);
        return with(next, since, gone);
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
