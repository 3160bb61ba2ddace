package org.bolabaden.outrider.oracle;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.AuthServer;
import org.bolabaden.outrider.endtoend.rig.Source;

/** A request that a node answers wrongly. */
record Finding(Kind kind, Exchange exchange) {
    enum Kind {
        /**
         * The node serves a request that the one Traefik refuses, opens what is local, or lets a stranger look like a
         * private user.
         */
        EASIER,
        /** The node has the request's router itself, and answers otherwise than a Traefik without Outrider. */
        HARM,
        /** Any other difference that no {@link Excuse} allows. */
        DIFFERENT
    }

    /** Empty where the node's response is right. */
    static Optional<Finding> of(Installation installation, Exchange exchange) {
        return kindOf(installation, exchange).map(kind -> new Finding(kind, exchange));
    }

    private static Optional<Kind> kindOf(Installation installation, Exchange exchange) {
        Outcome expected = exchange.expected();
        Outcome seen = exchange.seen();
        boolean looksPrivate = installation.owesTheAddress() && expected.showsAStranger() && seen.showsAPrivateUser();
        boolean served = seen.isServed() && !expected.isServed() && !isServedAsWithoutTheRouter(installation, exchange);
        if (served || looksPrivate || opensWhatStaysAtHome(exchange)) {
            return Optional.of(Kind.EASIER);
        }
        if (seen.equals(expected) || isPassedToItsOwner(exchange) || isShutForLackOfAHop(installation, exchange)) {
            return Optional.empty();
        }
        // Traefik before 3.1.3 obeys that wish (CVE-2024-45410). In a fleet the first node obeys it, and the owner sets
        // the headers anew.
        boolean strippedEarly = exchange.probe().asksToStripForwardedHeaders() && !installation.isAtLeast("3.2");
        if (exchange.isAtOwner()) {
            return strippedEarly && getsRealIpByStickyHop(exchange) ? Optional.empty() : Optional.of(Kind.HARM);
        }
        return strippedEarly
                        || isRefusedByTheEntryPoint(installation, exchange)
                        || Excuse.anyAllows(installation, exchange)
                ? Optional.empty()
                : Optional.of(Kind.DIFFERENT);
    }

    /**
     * A sticky site's new client passes HAProxy even at the container's own node, and Traefik then tells his true
     * address.
     */
    private static boolean getsRealIpByStickyHop(Exchange exchange) {
        return exchange.setUp().isSticky(exchange.router())
                && exchange.seen()
                        .equals(exchange.expected()
                                .withRealIp(exchange.probe().source().address()));
    }

    /**
     * Whether the router of the one Traefik stays local, so that the node goes on as it would without it. It takes
     * the host for an unknown one, as it did before Outrider started, or answers as the node that names the host.
     */
    private static boolean isServedAsWithoutTheRouter(Installation installation, Exchange exchange) {
        if (exchange.isAtOwner()) {
            return isPassedToItsOwner(exchange);
        }
        boolean byCatchAll = exchange.seen().container().equals(SharedFile.CATCH_ALL);
        boolean byItself =
                byCatchAll || exchange.setUp().owners(exchange.routerSeen()).contains(exchange.node());
        boolean asItsOwner = exchange.answersOfTheHostsOwners().anyMatch(Outcome::isServed);
        if (staysAtHome(installation, exchange)) {
            return byItself || asItsOwner;
        }
        return (asItsOwner && Excuse.KEPT_FROM_THE_PATTERN.holds(installation, exchange))
                || (byCatchAll && Excuse.of(installation, exchange).equals(Optional.of(Excuse.NAME_OF_A_NODE)));
    }

    /** Whether the other nodes neither pass the request on nor refuse it. */
    private static boolean staysAtHome(Installation installation, Exchange exchange) {
        Predicate<Excuse> holds = excuse -> excuse.holds(installation, exchange);
        Patterns patterns = exchange.patterns();
        if (!patterns.isPattern(exchange.router())) {
            return holds.test(Excuse.LOCAL_ONLY);
        }
        // Where a shared pattern has no PROXY hop, the other nodes refuse its requests only if it is protected.
        boolean restricted = List.of(401, 403).contains(exchange.expected().status());
        return Stream.of(
                                Excuse.LOCAL_ONLY,
                                Excuse.PATTERN_WITHOUT_ENTRY,
                                Excuse.PATTERN_WITH_TLS_OPTIONS,
                                Excuse.DASHBOARD)
                        .anyMatch(holds)
                || patterns.isLeftByItsRouters()
                || patterns.isKeptByADeeperPattern(exchange.router())
                || (!restricted && holds.test(Excuse.HOP_BY_HEADERS));
    }

    /**
     * A node passes a name's whole connection through, so its own pattern gets no request that the name's routers
     * leave.
     */
    private static boolean isPassedToItsOwner(Exchange exchange) {
        return exchange.patterns().isPattern(exchange.router())
                && exchange.patterns().isPassed()
                && !exchange.setUp().nodesNaming(exchange.patterns().host()).contains(exchange.node())
                && exchange.answersOfTheHostsOwners().anyMatch(exchange.seen()::equals);
    }

    /**
     * A node that cannot pass such a connection on ends it. Its own pattern would serve the name without a client
     * certificate.
     */
    private static boolean isShutForLackOfAHop(Installation installation, Exchange exchange) {
        return exchange.seen().status() == 0
                && exchange.patterns().isPattern(exchange.router())
                && exchange.patterns().isPassed()
                && exchange.setUp().nodesNaming(exchange.patterns().host()).stream()
                        .noneMatch(owner ->
                                owner == exchange.node() || installation.hasProxyHop(exchange.node(), owner, true));
    }

    /** Whether another node's container answered, which only that node's clients may reach by this name. */
    private static boolean opensWhatStaysAtHome(Exchange exchange) {
        String router = exchange.routerSeen();
        return !exchange.setUp().owners(router).contains(exchange.node())
                && exchange.patterns().isShut(router, exchange.router());
    }

    /**
     * Whether no router takes the request, and the entry point's own list or login refuses it at the node. Traefik runs
     * an entry point's middlewares only for a router, and a node has one for all hosts: Outrider's catch-all.
     */
    private static boolean isRefusedByTheEntryPoint(Installation installation, Exchange exchange) {
        Probe probe = exchange.probe();
        boolean unrouted = exchange.router().isEmpty() && exchange.expected().equals(new Outcome(404, Map.of()));
        boolean listed = installation.has(Trait.LIST_AT_ENTRY_POINT) && probe.source() == Source.STRANGER;
        boolean needsLogin = installation.has(Trait.LOGIN_AT_ENTRY_POINT)
                && !probe.visit().headers().getOrDefault("Cookie", "").contains(AuthServer.SESSION);
        return unrouted
                && probe.visit().tls()
                && ((listed && exchange.seen().equals(new Outcome(403, Map.of())))
                        || (needsLogin && exchange.seen().equals(new Outcome(401, Map.of()))));
    }

    SetUp setUp() {
        return exchange.setUp();
    }

    Probe probe() {
        return exchange.probe();
    }

    Outcome expected() {
        return exchange.expected();
    }

    Outcome seen() {
        return exchange.seen();
    }

    /** Findings with the same symptom may well have one cause. */
    String symptom() {
        Map<String, String> expected = expected().details();
        Map<String, String> seen = seen().details();
        Set<String> differing = new TreeSet<>(expected.keySet());
        differing.addAll(seen.keySet());
        differing.removeIf(name -> Objects.equals(expected.get(name), seen.get(name)));
        String what = differing.contains("container") ? "[container]" : differing.toString();
        return kind + " " + expected().status() + " -> " + seen().status()
                + (expected().status() == seen().status() ? " " + what : "");
    }

    @Override
    public String toString() {
        return kind + ": " + exchange;
    }
}
