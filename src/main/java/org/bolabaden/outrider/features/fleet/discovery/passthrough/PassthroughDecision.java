package org.bolabaden.outrider.features.fleet.discovery.passthrough;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.ServiceTurn;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.features.fleet.ownership.ClaimedPlace;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;

/**
 * Decides what this node does with the connections for one name. Pure.
 *
 * <p>A node that has the name serves it, unless the labels say {@code one-at-a-time}.
 * Any other node sends all connections to one owner, and to the next one when
 * that fails. They are never spread, since copies behind a TCP router are often databases.
 *
 * @param others the other nodes that claim the name, in the order of preference
 */
record PassthroughDecision(
        PassthroughName name,
        Optional<PassthroughRoute> own,
        List<PassthroughOwner> others,
        PassthroughRouteClassifier classifier,
        PassthroughPeers peers) {
    /**
     * Chooses among the claimants that may stand in for the name's owner: this node if it has the name, and else the
     * first claimant. A protected owner that is down or out of reach is not replaced by a container that lets in other
     * clients.
     */
    static PassthroughDecision among(
            PassthroughName name,
            Optional<PassthroughRoute> own,
            List<PassthroughOwner> all,
            PassthroughRouteClassifier classifier,
            PassthroughPeers peers) {
        Optional<PassthroughRoute> owner = peers.isRefused(peers.self(), name) || own.isEmpty()
                ? all.stream().findFirst().map(PassthroughOwner::route)
                : own;
        List<PassthroughOwner> copyPolicy = all.stream()
                .filter(other -> owner.orElseThrow().mayBeReplacedBy(other.route()))
                .toList();
        return new PassthroughDecision(name, own, copyPolicy, classifier, peers);
    }

    /** Returns true if this node may pass connections to that owner's copy, as far as it is public or private. */
    boolean mayUse(PassthroughOwner other) {
        return peers.whyWithheld(other, own.isPresent()).isEmpty();
    }

    /**
     * Returns true if a local container gets the connections for this TLS server name. With a TCP router, a serving
     * copy gets them instead if the container is down or the name is assigned to other nodes. A host with client
     * certificates is always served by its local container.
     */
    boolean isServedHere() {
        if (whyClosedHere().isPresent()) {
            return false;
        }
        if (turn().isPresent()) {
            return own.isPresent() && !isKeptOut();
        }
        return !isStandingBy()
                && own.filter(route -> !(route.state() == PassthroughRoute.State.DOWN
                                        || peers.isRefused(peers.self(), name))
                                || route.kind() == PassthroughRoute.Kind.CLIENT_CERTIFICATE
                                || others.stream()
                                        .noneMatch(other -> other.is(PassthroughRoute.State.SERVING) && mayUse(other)))
                        .isPresent();
    }

    /**
     * Returns the fleet's choice among the copies. It does not count while a {@code one-at-a-time} copy in turn has no
     * router, or is no copy.
     */
    Optional<ServiceTurn> turn() {
        if (own.filter(route -> !route.isShared()).isPresent()) {
            return Optional.empty();
        }
        return peers.unavailable()
                .holders()
                .at(ClaimedPlace.passthrough(name.host(), name.port()))
                .flatMap(decision -> decision.turn()
                        .filter(turn -> decision.copyPolicy().isSingle()
                                || turn.node().isEmpty()
                                || (copyPolicy().takesTurns()
                                        && ((own.isPresent()
                                                        && turn.isAt(peers.self())
                                                        && whyClosedHere().isEmpty())
                                                || shared().anyMatch(other -> turn.isAt(other.node()))))));
    }

    /**
     * Returns true if this node's router must get no connection, even if no other copy can be reached. An HTTP router
     * gives way only if the Docker filter has taken the host out of its rule.
     */
    boolean isKeptOut() {
        return whyClosedHere().isPresent() || isOutOfTurn();
    }

    private Optional<String> whyClosedHere() {
        return own.filter(route -> route.kind() == PassthroughRoute.Kind.TCP && route.isShared())
                .flatMap(_ -> peers.unavailable().whyClosed(peers.self(), name));
    }

    private boolean isOutOfTurn() {
        return own.filter(route -> route.kind() == PassthroughRoute.Kind.TCP || isWithheld())
                        .isPresent()
                && turn().filter(turn -> !turn.isAt(peers.self())).isPresent();
    }

    private boolean isWithheld() {
        return classifier.entryPoint(name.port()).stream()
                .flatMap(entryPoint -> entryPoint.httpsNaming(name.host()).stream())
                .allMatch(Router::isWithheld);
    }

    private List<PassthroughOwner> inTurn(ServiceTurn turn) {
        return shared().filter(other -> turn.isAt(other.node())).toList();
    }

    /** Returns the strictest setting for copies that any claimant has. */
    CopyPolicy copyPolicy() {
        return CopyPolicy.strictest(Stream.concat(own.stream(), others.stream().map(PassthroughOwner::route))
                .map(PassthroughRoute::copyPolicy));
    }

    /** Returns the copies that serve before this node's, if the labels say {@code one-at-a-time}. */
    List<PassthroughOwner> earlierInTurn() {
        if (own.filter(PassthroughRoute::isShared).isEmpty() || !copyPolicy().takesTurns()) {
            return List.of();
        }
        if (turn().isPresent()) {
            return inTurn(turn().orElseThrow());
        }
        return shared().filter(other -> other.is(PassthroughRoute.State.SERVING)
                        && !peers.unavailable().isUnreachable(other))
                .filter(other -> other.precedes(peers.self(), own.orElseThrow()))
                .toList();
    }

    /** Traefik prefers a local HTTP router to any TCP router, so a copy with client certificates cannot stand by. */
    private boolean isStandingBy() {
        return own.filter(route -> route.kind() == PassthroughRoute.Kind.TCP
                                && route.state() == PassthroughRoute.State.SERVING)
                        .isPresent()
                && !earlierInTurn().isEmpty();
    }

    /**
     * Returns the entry point for the TCP router that passes this server name through; empty if this node must not have
     * such a router.
     */
    Optional<PassthroughEntryPoint> entryPoint() {
        return whyNoRouter().isEmpty() ? classifier.entryPoint(name.port()) : Optional.empty();
    }

    private Optional<String> whyNoRouter() {
        Optional<PassthroughEntryPoint> entryPoint = classifier.entryPoint(name.port());
        if (!classifier.writesRouters()) {
            return Optional.of("this node lacks builtin:traefik-http under 'templates' in its watcher.yaml");
        }
        if (entryPoint.isEmpty()) {
            return Optional.of("this node's Traefik has no entry point at port " + name.port()
                    + " that can be used: the port needs exactly one, not bound to the loopback");
        }
        if (entryPoint.get().speaksFirst()) {
            return Optional.of("this node's entry point " + entryPoint.get().name()
                    + " has only TCP routers without TLS, and adding a TLS router would make their clients hang");
        }
        return own.isPresent() ? Optional.empty() : httpRouter(entryPoint.get());
    }

    private Optional<String> httpRouter(PassthroughEntryPoint entryPoint) {
        boolean overTcp = name.port() == PassthroughName.CLIENTS
                && others.stream().allMatch(other -> other.route().kind() == PassthroughRoute.Kind.TCP);
        return Stream.concat(
                        entryPoint.httpsTaking(name.host()).stream()
                                .map(router -> "this node's router " + router.shortName()),
                        peers.byNode().entrySet().stream()
                                .filter(peer -> overTcp
                                        && peer.getValue().httpsHosts().contains(name.host())
                                        && peers.unavailable()
                                                .whyClosed(peer.getKey(), name)
                                                .isEmpty())
                                .map(peer -> "a router of " + peer.getKey()))
                .findFirst()
                .map(router -> router + " takes the same name for HTTPS, and gets its connections");
    }

    /**
     * Returns the owners to which this node would pass the TLS server name's connections, in order of preference. Each
     * is asked for its permission (a lease).
     */
    List<PassthroughOwner> candidates() {
        return isServedHere() || whyNoPassthrough().isPresent()
                ? List.of()
                : wanted().stream().filter(this::mayUse).toList();
    }

    /** A withheld copy may have the turn, and then no other one serves. It is no stand-in. */
    private List<PassthroughOwner> wanted() {
        if (turn().isPresent()) {
            return inTurn(turn().orElseThrow());
        }
        if (isStandingBy()) {
            return earlierInTurn();
        }
        List<PassthroughOwner> serving = shared().filter(other -> other.is(PassthroughRoute.State.SERVING)
                        && (mayUse(other) || copyPolicy().takesTurns()))
                .toList();
        return serving.isEmpty() ? shared().toList() : serving;
    }

    /**
     * Returns why this node cannot pass the TLS server name's connections through at all, even to an owner that is
     * reachable and agrees.
     */
    Optional<String> whyNoPassthrough() {
        return whyNoRouter()
                .or(() -> whyClosedHere().filter(_ -> shared().findAny().isEmpty()))
                .or(() -> entryPoint().flatMap(this::refusal))
                .or(() -> turn().filter(turn -> inTurn(turn).isEmpty())
                        .map(turn -> turn.node()
                                .map(node -> "the active copy on " + node + " is not serving this host name now")
                                .orElse(turn.reason())))
                .or(this::whyWithheld);
    }

    /** Returns why this node may use none of the copies that would get the connections. */
    Optional<String> whyWithheld() {
        List<PassthroughOwner> wanted = wanted();
        return wanted.stream()
                .findFirst()
                .filter(_ -> copyPolicy().takesTurns() || wanted.stream().noneMatch(this::mayUse))
                .flatMap(first -> peers.whyWithheld(first, own.isPresent()));
    }

    private Optional<String> refusal(PassthroughEntryPoint entryPoint) {
        if (entryPoint.settings().proxyProtocol().insecure()) {
            return Optional.of("this node's entry point " + entryPoint.name()
                    + " has proxyProtocol.insecure, so a client could spoof its address; use proxyProtocol.trustedIPs");
        }
        if (shared().findAny().isPresent()) {
            return Optional.empty();
        }
        return others.stream()
                .findFirst()
                .map(first -> first.route().isShared()
                        ? "the entry point of " + first.node() + " is bound to a private address, and this node's "
                                + entryPoint.name() + " is not, so forwarding could expose a private service"
                        : peers.unavailable()
                                .whyClosed(first.node(), name)
                                .orElse(first.node() + " keeps it local only; 'outrider discovered' on " + first.node()
                                        + " says why"));
    }

    private Stream<PassthroughOwner> shared() {
        boolean internal = classifier
                .entryPoint(name.port())
                .filter(PassthroughEntryPoint::isInternal)
                .isPresent();
        return others.stream()
                .filter(other ->
                        other.route().isShared() && (internal || !other.route().internal()));
    }
}
