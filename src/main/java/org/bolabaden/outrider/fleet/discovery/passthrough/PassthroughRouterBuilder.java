package org.bolabaden.outrider.fleet.discovery.passthrough;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.discovery.connectivity.PassthroughPortProber;
import org.bolabaden.outrider.fleet.traefik.PassthroughRouters;
import org.bolabaden.outrider.health.verdicts.BackendVerdict;

/**
 * Makes the pass-through routers for one TLS server name. They lead only to an owner that has passed the connection
 * test and granted a lease. Pure.
 *
 * @param granted the owners whose lease this node has
 */
record PassthroughRouterBuilder(
        PassthroughDecision choice,
        PassthroughLeases leases,
        Set<NodeName> granted,
        PassthroughPortProber.Results portTests) {
    private static final String CONTAINER_DOWN = "its container does not accept connections";

    /**
     * Returns the owner that gets the connections: the first one that answers. If none does, the first is kept, since
     * it may be back before the next check.
     */
    private Optional<PassthroughOwner> target() {
        List<PassthroughOwner> usable = choice.wanted().stream()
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
     * name, even one that seems down, it is empty until a twin can take the connections.
     */
    private Optional<PassthroughOwner> foreign() {
        return choice.own().isPresent()
                ? target()
                : target().or(() -> choice.others().stream().findFirst());
    }

    /**
     * Returns the TCP router for the name. If the name is not passed on, the router closes its connections, so that no
     * other container gets them. The owner has such a router too, below its own: when its container stops, a passed
     * connection must not reach its HTTP routers, which may be for this node alone.
     */
    Optional<PassthroughRouters.Tcp> router() {
        String host = choice.name().host();
        return choice.entryPoint()
                .flatMap(at -> foreign()
                        .map(PassthroughOwner::claim)
                        .map(claim -> router(at, claim, at.standingIn(host, rank(claim))))
                        .or(() -> choice.own()
                                .filter(PassthroughRoute::isShared)
                                .map(claim -> router(
                                        at,
                                        claim,
                                        choice.isKeptOut() ? at.standingIn(host, rank(claim)) : at.belowOwn(host)))));
    }

    private PassthroughRouters.Tcp router(PassthroughEntryPoint at, PassthroughRoute claim, int priority) {
        return new PassthroughRouters.Tcp(
                claim.name().toString(),
                claim.rule(),
                priority,
                at.name(),
                target().flatMap(PassthroughOwner::testedPort).map(PassthroughPortProber.Port::address));
    }

    /**
     * Returns a priority limit: the pass-through router must outrank the local TCP routers below it. That is normally
     * the owner's priority. There is no limit if the owner's router is an HTTP router, which Traefik prefers to TCP
     * routers, or if a twin takes over from the local container.
     */
    private int rank(PassthroughRoute claim) {
        return claim.kind() == PassthroughRoute.Kind.CLIENT_CERTIFICATE
                        || choice.own().isPresent()
                ? Integer.MAX_VALUE
                : claim.priority();
    }

    /**
     * Returns the routers that answer 421 for the host, since a browser may ask for it over a connection to another
     * host with the same certificate.
     */
    List<PassthroughRouters.Misdirected> misdirected() {
        return foreign()
                .map(PassthroughOwner::claim)
                .or(() -> choice.own().filter(PassthroughRouterBuilder::isSharedBesideSites))
                .filter(claim -> claim.condition().isEmpty())
                .flatMap(claim -> claim.kind() == PassthroughRoute.Kind.TCP ? choice.entryPoint() : forCertificate())
                .map(this::misdirectedAt)
                .orElse(List.of());
    }

    private List<PassthroughRouters.Misdirected> misdirectedAt(PassthroughEntryPoint at) {
        String host = choice.name().host();
        List<PassthroughRouters.Misdirected> routers = new ArrayList<>();
        for (MisdirectedRequestMatcher paths : guardedAt(at)) {
            String name = choice.name() + (routers.isEmpty() ? "" : ":" + routers.size());
            routers.add(new PassthroughRouters.Misdirected(
                    name, host, paths.condition(), at.aboveHttps(host, paths.priority()), at.name()));
        }
        return routers;
    }

    /**
     * Returns the requests that any owner refuses. Where this node ends the TLS of the host's own connections, it refuses all: no rule
     * can tell these connections, for which the owner demands a certificate, from those of another name.
     */
    private List<MisdirectedRequestMatcher> guardedAt(PassthroughEntryPoint at) {
        if (choice.own().isPresent() || choice.entryPoint().isEmpty() || at.hasHttp3()) {
            return MisdirectedRequestMatcher.WHOLE_HOST;
        }
        return MisdirectedRequestMatcher.orWholeHost(choice.others().stream()
                .flatMap(owner -> owner.claim().paths().stream())
                .distinct()
                .toList());
    }

    /** Returns true for a TCP router of this node at the entry point where browsers have connections to its other hosts. */
    private static boolean isSharedBesideSites(PassthroughRoute own) {
        return own.isShared()
                && own.kind() == PassthroughRoute.Kind.TCP
                && own.name().port() == PassthroughName.VISITORS;
    }

    /**
     * Returns the entry point for the router that answers 421 for a host that demands a client certificate. That router
     * is needed even if a wildcard router keeps the host from being passed through, because the wildcard must not serve
     * it without the certificate.
     */
    private Optional<PassthroughEntryPoint> forCertificate() {
        return choice.local()
                .entryPoint(choice.name().port())
                .filter(at -> !at.speaksFirst()
                        && at.httpsNaming(choice.name().host()).isEmpty());
    }

    Optional<PassthroughStatus> shown() {
        NodeName self = choice.fleet().self();
        List<NodeName> nodes = Stream.concat(
                        choice.own().map(any -> self).stream(),
                        choice.others().stream().map(PassthroughOwner::node))
                .toList();
        if (foreign().isEmpty() && choice.isKeptOut()) {
            return choice.own()
                    .map(claim -> new PassthroughStatus(
                            claim.name(), claim.kind(), claim.rule(), nodes, Optional.empty(), whyNoTarget()));
        }
        if (foreign().isEmpty()) {
            return choice.own()
                    .filter(claim -> claim.isShared() || !choice.others().isEmpty())
                    .map(claim ->
                            new PassthroughStatus(claim.name(), claim.kind(), claim.rule(), nodes, Optional.of(self), ""));
        }
        return foreign()
                .map(owner -> new PassthroughStatus(
                        choice.name(),
                        owner.claim().kind(),
                        owner.claim().rule(),
                        nodes,
                        target().map(PassthroughOwner::node),
                        target().isPresent() ? "" : whyNoTarget()));
    }

    private String whyNoTarget() {
        return choice.whyNotPassed().orElseGet(() -> lacking(choice.wanted().getFirst()));
    }

    /** Returns the state of each copy; empty if the name stays at home, or this node is not set up to pass it on. */
    Optional<PassthroughCopies> copies() {
        Optional<PassthroughRoute> own = choice.own().filter(PassthroughRoute::isShared);
        if (own.isEmpty() && (choice.own().isPresent() || choice.whyNotPassed().isPresent())) {
            return Optional.empty();
        }
        Optional<NodeName> chosen = target().map(PassthroughOwner::node);
        List<PassthroughCopies.Copy> all = Stream.concat(
                        own.map(claim -> ownCopy(claim, chosen.isEmpty() && !choice.isKeptOut())).stream(),
                        choice.others().stream()
                                .filter(other -> other.claim().isShared())
                                .map(other -> copy(other, chosen)))
                .toList();
        Optional<String> outOfTurn =
                chosen.isPresent() || (choice.isKeptOut() && choice.entryPoint().isPresent())
                        ? Optional.empty()
                        : choice.earlierInTurn().stream().findFirst().map(this::whyOutOfTurn);
        return all.isEmpty()
                ? Optional.empty()
                : Optional.of(new PassthroughCopies(choice.name(), choice.copies(), all, outOfTurn, split()));
    }

    /** A connection goes to one node as a whole, so its requests cannot reach paths that only another node has. */
    private Optional<String> split() {
        Map<NodeName, PassthroughRoute> claims = new TreeMap<>();
        choice.own().ifPresent(claim -> claims.put(choice.fleet().self(), claim));
        choice.others().forEach(other -> claims.put(other.node(), other.claim()));
        claims.values()
                .removeIf(claim -> !claim.isShared() || claim.kind() != PassthroughRoute.Kind.CLIENT_CERTIFICATE);
        return claims.values().stream().anyMatch(one -> claims.values().stream().anyMatch(one::hasOtherPathsThan))
                ? Optional.of(claims.entrySet().stream()
                        .map(one -> one.getKey() + " has the router "
                                + one.getValue().router())
                        .collect(Collectors.joining(", and ")))
                : Optional.empty();
    }

    private PassthroughCopies.Copy ownCopy(PassthroughRoute claim, boolean chosen) {
        NodeName self = choice.fleet().self();
        boolean drained = choice.fleet().outages().isDrained(self, choice.name());
        boolean down = claim.standing() == PassthroughRoute.Standing.DOWN && !drained;
        return new PassthroughCopies.Copy(
                self,
                down ? BackendVerdict.Status.DOWN : BackendVerdict.Status.UP,
                drained,
                chosen,
                chosen && claim.kind() == PassthroughRoute.Kind.TCP,
                down ? CONTAINER_DOWN : "Traefik has loaded its router " + claim.router());
    }

    private PassthroughCopies.Copy copy(PassthroughOwner owner, Optional<NodeName> chosen) {
        UnavailablePassthroughCopies outages = choice.fleet().outages();
        boolean drained = outages.isDrained(owner.node(), choice.name());
        boolean gets = chosen.equals(Optional.of(owner.node()));
        boolean inUse = gets || leases.isEnding(choice.name(), owner.node());
        BiFunction<BackendVerdict.Status, String, PassthroughCopies.Copy> copy =
                (health, why) -> new PassthroughCopies.Copy(owner.node(), health, drained, gets, inUse, why);
        if (outages.isUnreachable(owner)) {
            return copy.apply(BackendVerdict.Status.DOWN, "the Traefik of " + owner.node() + " does not answer");
        }
        if (owner.is(PassthroughRoute.Standing.DOWN) && !drained) {
            return copy.apply(BackendVerdict.Status.DOWN, CONTAINER_DOWN);
        }
        if (chosen.isEmpty() && choice.own().isEmpty() && choice.wanted().contains(owner)) {
            return copy.apply(BackendVerdict.Status.UNVERIFIED, lacking(owner));
        }
        return copy.apply(
                BackendVerdict.Status.UP,
                owner.node() + " reports its router " + owner.claim().router());
    }

    private String whyOutOfTurn(PassthroughOwner first) {
        if (choice.own()
                .filter(claim -> claim.kind() == PassthroughRoute.Kind.CLIENT_CERTIFICATE)
                .isPresent()) {
            return "Traefik always routes an mTLS host to its own node's container, although the copy on "
                    + first.node() + " is older and should be the only active one";
        }
        return choice.whyNotPassed().orElseGet(() -> lacking(first));
    }

    private String lacking(PassthroughOwner owner) {
        if (!isIn(portTests.trusting(), owner)) {
            return unproven(owner);
        }
        List<NodeName> blocking = leases.blocking(choice.name());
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
                        + owner.claim().entryPoint() + ".proxyProtocol.trustedIPs="
                        + String.join(",", choice.fleet().addresses());
    }
}
