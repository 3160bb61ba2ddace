package org.bolabaden.outrider.features.fleet.discovery.passthrough;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.PassthroughPortProber;
import org.bolabaden.outrider.features.fleet.traefik.PassthroughRouters;

/**
 * Makes the pass-through routers for one TLS server name. They lead only to an owner that has passed the connection
 * test and granted a lease. Pure.
 *
 * @param granted the owners whose lease this node has
 */
record PassthroughRouterBuilder(
        PassthroughDecision decision,
        PassthroughLeases leases,
        Set<NodeName> granted,
        PassthroughPortProber.Results portTests) {
    private static final String CONTAINER_DOWN = "its container does not accept connections";

    /**
     * Returns the owner that gets the connections: the first one that answers. If none does, the first is kept, since
     * it may be back before the next check.
     */
    private Optional<PassthroughOwner> target() {
        List<PassthroughOwner> usable = decision.candidates().stream()
                .filter(owner -> granted.contains(owner.node()) && isIn(portTests.trusting(), owner))
                .toList();
        return usable.stream()
                .filter(owner -> !isIn(portTests.silent(), owner))
                .findFirst()
                .or(() -> usable.stream().findFirst());
    }

    private static boolean isIn(Set<PassthroughPortProber.Port> set, PassthroughOwner owner) {
        return owner.testedPort().filter(set::contains).isPresent();
    }

    /**
     * Returns the other node whose rule this node's TCP router for the server name copies. If a local container has the
     * name, even one that seems down, it is empty until a copy can take the connections.
     */
    private Optional<PassthroughOwner> foreign() {
        return decision.own().isPresent()
                ? target()
                : target().or(() -> decision.others().stream().findFirst());
    }

    /**
     * Returns the TCP router for the name. If the name is not passed on, the router closes its connections, so that no
     * other container gets them. The owner has such a router too, below its own: when its container stops, a
     * passthrough connection must not reach its HTTP routers, which may be for this node alone.
     */
    Optional<PassthroughRouters.Tcp> router() {
        String host = decision.name().host();
        return decision.entryPoint()
                .flatMap(entryPoint -> foreign()
                        .map(PassthroughOwner::route)
                        .map(route -> router(entryPoint, route, priority(entryPoint, route)))
                        .or(() -> decision.own()
                                .filter(PassthroughRoute::isShared)
                                .map(route -> router(
                                        entryPoint,
                                        route,
                                        decision.isKeptOut()
                                                ? priority(entryPoint, route)
                                                : entryPoint.belowOwn(host)))));
    }

    /** A {@code one-at-a-time} copy must not serve when it starts, so it is expected with the priority of the others. */
    private int priority(PassthroughEntryPoint entryPoint, PassthroughRoute route) {
        int usual = entryPoint.standingIn(decision.name().host(), rank(route));
        return decision.copyPolicy().standsIn() ? Math.max(usual, route.priority() + 1) : usual;
    }

    private PassthroughRouters.Tcp router(PassthroughEntryPoint entryPoint, PassthroughRoute route, int priority) {
        return new PassthroughRouters.Tcp(
                route.name().toString(),
                route.rule(),
                priority,
                entryPoint.name(),
                target().flatMap(PassthroughOwner::testedPort).map(PassthroughPortProber.Port::address));
    }

    /**
     * Returns a priority limit: the pass-through router must outrank the local TCP routers below it. That is normally
     * the owner's priority. There is no limit if the owner's router is an HTTP router, which Traefik prefers to TCP
     * routers, or if a copy takes over from the local container.
     */
    private int rank(PassthroughRoute route) {
        return route.kind() == PassthroughRoute.Kind.CLIENT_CERTIFICATE
                        || decision.own().isPresent()
                ? Integer.MAX_VALUE
                : route.priority();
    }

    /**
     * Returns the routers that answer 421 for the host, since a browser may ask for it over a connection to another
     * host with the same certificate.
     */
    List<PassthroughRouters.Misdirected> misdirected() {
        return foreign()
                .map(PassthroughOwner::route)
                .or(() -> decision.own().filter(PassthroughRouterBuilder::isSharedBesideSites))
                .filter(route -> route.condition().isEmpty())
                .flatMap(route -> route.kind() == PassthroughRoute.Kind.TCP ? decision.entryPoint() : forCertificate())
                .map(this::misdirectedAt)
                .orElse(List.of());
    }

    private List<PassthroughRouters.Misdirected> misdirectedAt(PassthroughEntryPoint entryPoint) {
        String host = decision.name().host();
        List<PassthroughRouters.Misdirected> routers = new ArrayList<>();
        for (MisdirectedRequestMatcher paths : misdirectedRequests(entryPoint)) {
            String name = decision.name() + (routers.isEmpty() ? "" : ":" + routers.size());
            routers.add(new PassthroughRouters.Misdirected(
                    name, host, paths.condition(), entryPoint.aboveHttps(host, paths.priority()), entryPoint.name()));
        }
        return routers;
    }

    /**
     * Returns the requests that any owner refuses. Where this node ends the TLS of the host's own connections, it
     * refuses all: no rule can tell these connections, for which the owner demands a certificate, from those of another
     * name.
     */
    private List<MisdirectedRequestMatcher> misdirectedRequests(PassthroughEntryPoint entryPoint) {
        if (decision.own().isPresent() || decision.entryPoint().isEmpty() || entryPoint.hasHttp3()) {
            return MisdirectedRequestMatcher.WHOLE_HOST;
        }
        return MisdirectedRequestMatcher.orWholeHost(decision.others().stream()
                .flatMap(owner -> owner.route().paths().stream())
                .distinct()
                .toList());
    }

    /**
     * Returns true for a TCP router of this node at the entry point where browsers have connections to its other hosts.
     */
    private static boolean isSharedBesideSites(PassthroughRoute own) {
        return own.isShared()
                && own.kind() == PassthroughRoute.Kind.TCP
                && own.name().port() == PassthroughName.CLIENTS;
    }

    /**
     * Returns the entry point for the router that answers 421 for a host that demands a client certificate. That router
     * is needed even if a wildcard router keeps the host from being passed through, because the wildcard must not serve
     * it without the certificate.
     */
    private Optional<PassthroughEntryPoint> forCertificate() {
        return decision.classifier()
                .entryPoint(decision.name().port())
                .filter(entryPoint -> !entryPoint.speaksFirst()
                        && entryPoint.httpsNaming(decision.name().host()).isEmpty());
    }

    Optional<PassthroughStatus> status() {
        NodeName self = decision.peers().self();
        List<NodeName> nodes = Stream.concat(
                        decision.own().map(any -> self).stream(),
                        decision.others().stream().map(PassthroughOwner::node))
                .toList();
        if (foreign().isEmpty() && decision.isKeptOut()) {
            return decision.own()
                    .map(route -> new PassthroughStatus(
                            route.name(), route.kind(), route.rule(), nodes, Optional.empty(), whyNoTarget()));
        }
        if (foreign().isEmpty()) {
            return decision.own()
                    .filter(route -> route.isShared() || !decision.others().isEmpty())
                    .map(route -> new PassthroughStatus(
                            route.name(), route.kind(), route.rule(), nodes, Optional.of(self), ""));
        }
        return foreign()
                .map(owner -> new PassthroughStatus(
                        decision.name(),
                        owner.route().kind(),
                        owner.route().rule(),
                        nodes,
                        target().map(PassthroughOwner::node),
                        target().isPresent() ? "" : whyNoTarget()));
    }

    private String whyNoTarget() {
        return decision.whyNoPassthrough()
                .orElseGet(() -> lacking(decision.candidates().getFirst()));
    }

    /** Returns the state of each copy; empty if the name stays local, or this node is not set up to pass it on. */
    Optional<PassthroughCopies> copies() {
        Optional<PassthroughRoute> own = decision.own().filter(PassthroughRoute::isShared);
        if (own.isEmpty()
                && (decision.own().isPresent() || decision.whyNoPassthrough().isPresent())) {
            return Optional.empty();
        }
        Optional<NodeName> chosen = target().map(PassthroughOwner::node);
        List<PassthroughCopies.Copy> all = Stream.concat(
                        own.map(route -> ownCopy(route, chosen.isEmpty() && !decision.isKeptOut())).stream(),
                        decision.others().stream()
                                .filter(other -> other.route().isShared() && decision.mayUse(other))
                                .map(other -> copy(other, chosen)))
                .toList();
        Optional<String> outOfTurn = chosen.isPresent()
                        || (decision.isKeptOut() && decision.entryPoint().isPresent())
                ? Optional.empty()
                : decision.earlierInTurn().stream().findFirst().map(this::whyOutOfTurn);
        return all.isEmpty()
                ? Optional.empty()
                : Optional.of(new PassthroughCopies(decision.name(), decision.copyPolicy(), all, outOfTurn, split()));
    }

    /** A connection goes to one node as a whole, so its requests cannot reach paths that only another node has. */
    private Optional<String> split() {
        Map<NodeName, PassthroughRoute> claims = new TreeMap<>();
        decision.own().ifPresent(route -> claims.put(decision.peers().self(), route));
        decision.others().forEach(other -> claims.put(other.node(), other.route()));
        claims.values()
                .removeIf(route -> !route.isShared() || route.kind() != PassthroughRoute.Kind.CLIENT_CERTIFICATE);
        return claims.values().stream().anyMatch(one -> claims.values().stream().anyMatch(one::hasOtherPathsThan))
                ? Optional.of(claims.entrySet().stream()
                        .map(one -> one.getKey() + " has the router "
                                + one.getValue().router())
                        .collect(Collectors.joining(", and ")))
                : Optional.empty();
    }

    private PassthroughCopies.Copy ownCopy(PassthroughRoute route, boolean chosen) {
        NodeName self = decision.peers().self();
        boolean drained = decision.peers().unavailable().isDrained(self, decision.name());
        boolean down = route.state() == PassthroughRoute.State.DOWN && !drained;
        return new PassthroughCopies.Copy(
                self,
                down ? BackendVerdict.Status.DOWN : BackendVerdict.Status.UP,
                drained,
                chosen,
                chosen && route.kind() == PassthroughRoute.Kind.TCP,
                down
                        ? CONTAINER_DOWN
                        : decision.whyWithheld()
                                .filter(_ -> !chosen)
                                .orElse("Traefik has loaded its router " + route.router()));
    }

    private PassthroughCopies.Copy copy(PassthroughOwner owner, Optional<NodeName> chosen) {
        UnavailablePassthroughCopies unavailable = decision.peers().unavailable();
        boolean drained = unavailable.isDrained(owner.node(), decision.name());
        boolean gets = chosen.equals(Optional.of(owner.node()));
        boolean inUse = gets || leases.isEnding(decision.name(), owner.node());
        BiFunction<BackendVerdict.Status, String, PassthroughCopies.Copy> copy =
                (health, why) -> new PassthroughCopies.Copy(owner.node(), health, drained, gets, inUse, why);
        if (unavailable.isUnreachable(owner)) {
            return copy.apply(BackendVerdict.Status.DOWN, "the Traefik of " + owner.node() + " does not answer");
        }
        if (owner.is(PassthroughRoute.State.DOWN) && !drained) {
            return copy.apply(BackendVerdict.Status.DOWN, CONTAINER_DOWN);
        }
        if (chosen.isEmpty()
                && decision.own().isEmpty()
                && decision.candidates().contains(owner)) {
            return copy.apply(BackendVerdict.Status.UNVERIFIED, lacking(owner));
        }
        return copy.apply(
                BackendVerdict.Status.UP,
                owner.node() + " reports its router " + owner.route().router());
    }

    private String whyOutOfTurn(PassthroughOwner first) {
        if (decision.own()
                .filter(route -> route.kind() == PassthroughRoute.Kind.CLIENT_CERTIFICATE)
                .isPresent()) {
            return "Traefik always routes an mTLS host to its own node's container, although the copy on "
                    + first.node() + " is older and should be the only active one";
        }
        return decision.whyNoPassthrough().orElseGet(() -> lacking(first));
    }

    private String lacking(PassthroughOwner owner) {
        if (!isIn(portTests.trusting(), owner)) {
            return unproven(owner);
        }
        List<NodeName> blocking = leases.blocking(decision.name());
        return blocking.isEmpty()
                ? "the Outrider of " + owner.node()
                        + " has not agreed to the TLS passthrough yet; it must be running, and reach this node"
                : blocking.getFirst()
                        + " may still pass other nodes' connections for this host name to this node, and a"
                        + " connection, to prevent loops, may cross"
                        + " at most three nodes; start Outrider on that node, or remove that node from services.yaml";
    }

    private String unproven(PassthroughOwner owner) {
        String address = owner.testedPort()
                .map(testedPort -> testedPort.address().toString())
                .orElse("its address");
        return isIn(portTests.silent(), owner)
                ? owner.node() + " does not answer at " + address
                        + ", and TLS passthrough needs a direct link: a third node cannot relay it"
                : "no probe has confirmed that " + owner.node() + " accepts the client's address from this node at "
                        + address
                        + "; that address must lead to its entry point without masquerading, and its Traefik needs --entryPoints."
                        + owner.route().entryPoint() + ".proxyProtocol.trustedIPs="
                        + String.join(",", decision.peers().addresses());
    }
}
