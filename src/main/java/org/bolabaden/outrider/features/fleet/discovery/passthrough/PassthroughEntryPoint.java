package org.bolabaden.outrider.features.fleet.discovery.passthrough;

import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.AddressRange;
import org.bolabaden.outrider.features.fleet.traefik.model.EntryPoint;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.fleet.traefik.model.RoutersByHost;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.names.HostName;

/**
 * An entry point of this node at which connections can be passed through, in either direction. Pure.
 *
 * @param port by which the nodes pair their entry points, as in {@link PassthroughName}
 * @param tcp its working TCP routers
 * @param https its working HTTP routers with TLS
 */
record PassthroughEntryPoint(int port, EntryPoint settings, RoutersByHost tcp, RoutersByHost https) {

    /** Returns this node's entry points that can pass connections through, by port. */
    static Map<Integer, PassthroughEntryPoint> all(TraefikConfig config, Optional<String> clients) {
        Map<Integer, PassthroughEntryPoint> all = new TreeMap<>();
        config.entryPoints().values().stream()
                .filter(entryPoint -> !entryPoint.udp()
                        && whyUnpaired(entryPoint, config, clients).isEmpty())
                .map(entryPoint -> new PassthroughEntryPoint(
                        clients.equals(Optional.of(entryPoint.name())) ? PassthroughName.CLIENTS : entryPoint.port(),
                        entryPoint,
                        new RoutersByHost(working(config.tcp(), entryPoint).toList()),
                        new RoutersByHost(working(config.http(), entryPoint)
                                .filter(router -> router.tlsOptions().isPresent())
                                .toList())))
                .forEach(one -> all.put(one.port(), one));
        return all;
    }

    /**
     * Returns why connections cannot be passed through at this entry point; empty if they can. Nodes match their entry
     * points by port, so it needs a port of its own and must not be bound to the loopback.
     */
    static Optional<String> whyUnpaired(EntryPoint entryPoint, TraefikConfig config, Optional<String> clients) {
        if (clients.equals(Optional.of(entryPoint.name()))) {
            return Optional.empty();
        }
        if (isBoundTo(entryPoint, List.of("127.0.0.0/8", "::1/128"))
                || entryPoint.host().equals("localhost")) {
            return Optional.of("it listens at " + entryPoint.name() + ", which is bound to the loopback");
        }
        boolean taken = entryPoint.port() == PassthroughName.CLIENTS
                || entryPoint.port() == 0
                || config.entryPoints().values().stream()
                        .anyMatch(other ->
                                !other.udp() && other.port() == entryPoint.port() && !other.equals(entryPoint));
        if (!taken) {
            return Optional.empty();
        }
        return Optional.of("it listens at " + entryPoint.name() + ", but nodes identify an entry point by its port,"
                + " and port " + entryPoint.port()
                + " of this node may lead to another entry point; give the router's entry point a fixed port of its"
                + " own, other than 443");
    }

    private static Stream<Router> working(TraefikConfig.Routing routing, EntryPoint entryPoint) {
        return routing.routers().values().stream()
                .filter(router -> router.enabled() && router.entryPoints().contains(entryPoint.name()));
    }

    private static boolean isBoundTo(EntryPoint entryPoint, List<String> ranges) {
        return HostName.isAddress(entryPoint.host())
                && AddressRange.areWith(InetAddress.ofLiteral(entryPoint.host()), ranges);
    }

    String name() {
        return settings.name();
    }

    /** Returns true if it takes QUIC, whose connections no TCP router gets. */
    boolean hasHttp3() {
        return settings.definition().at("http3").exists();
    }

    boolean isInternal() {
        return port != PassthroughName.CLIENTS && isBoundTo(settings, AddressRange.PRIVATE);
    }

    /**
     * Returns true if this entry point has only TCP routers without TLS. A router with TLS would make Traefik wait for
     * the client's first bytes, so the clients of SSH, SMTP or MySQL would wait for ever.
     */
    boolean speaksFirst() {
        return https.all().isEmpty()
                && !tcp.all().isEmpty()
                && tcp.all().stream().allMatch(router -> router.tlsOptions().isEmpty());
    }

    /** The HTTPS routers that name the host, whatever else their rules say. */
    List<Router> httpsNaming(String host) {
        return https.concerning(host)
                .filter(router -> router.rule().stream()
                        .flatMap(Rule::matchers)
                        .anyMatch(matcher -> matcher.name().equals("host")
                                && matcher.argument().equalsIgnoreCase(host)))
                .toList();
    }

    /**
     * Returns an HTTPS router whose {@code Host} rule matches the host, exactly or (from Traefik 3.7) by a wildcard.
     * Traefik prefers such a router to every TCP router.
     */
    Optional<Router> httpsTaking(String host) {
        return https.concerning(host)
                .filter(router -> router.rule().stream()
                        .flatMap(Rule::matchers)
                        .anyMatch(matcher -> matcher.name().equals("host") && matcher.mayTake(host)))
                .findFirst();
    }

    List<Router> tcpNaming(String host) {
        return tcp.concerning(host)
                .filter(router ->
                        router.tlsOptions().isPresent() && hosts(router).contains(host))
                .toList();
    }

    /** Returns the TCP routers that name the host, and those that may take its connections before one of them. */
    Stream<Router> tcpTaking(String host) {
        int lowest = tcpNaming(host).stream().mapToInt(Router::priority).min().orElse(Integer.MIN_VALUE);
        return tcp.concerning(host)
                .filter(router -> router.tlsOptions().isPresent() && router.priority() >= lowest)
                .filter(router -> router.rule().map(rule -> rule.mayTake(host)).orElse(true));
    }

    static Set<String> hosts(Router router) {
        return router.rule().map(Rule::hosts).orElse(Set.of());
    }

    /**
     * Returns the priority of the TCP router that passes connections to another node, whose own router has
     * {@code priority}. It is as low as this node's other routers allow, so that a container which starts here gets its
     * name without Outrider.
     */
    int standingIn(String host, int priority) {
        return tcp.concerning(host)
                .filter(router -> router.priority() < priority
                        && router.rule().filter(rule -> rule.mayTake(host)).isPresent())
                .mapToInt(router -> router.priority() + 1)
                .reduce(1, Math::max);
    }

    /**
     * A priority below this node's own TCP routers for the host. It is never 0, which Traefik replaces by the rule's
     * length.
     */
    int belowOwn(String host) {
        int below = tcpNaming(host).stream()
                .mapToInt(router -> router.priority() - 1)
                .reduce(1, Math::min);
        return below == 0 ? -1 : below;
    }

    /** Returns the lowest priority of a TCP router that gets the host's connections before every other one. */
    int aboveTcp(String host) {
        return tcp.concerning(host)
                .filter(router ->
                        router.rule().filter(rule -> rule.mayTake(host)).isPresent())
                .mapToInt(router -> router.priority() + 1)
                .reduce(2, Math::max);
    }

    /**
     * The lowest priority of an HTTP router that gets the host's requests before Outrider's own, and before all up to
     * that priority.
     */
    int aboveHttps(String host, int priority) {
        return https.concerning(host)
                .filter(router -> router.priority() <= priority)
                .filter(router ->
                        router.rule().filter(rule -> rule.mayTake(host)).isPresent())
                .mapToInt(router -> router.priority() + 1)
                .reduce(2, Math::max);
    }
}
