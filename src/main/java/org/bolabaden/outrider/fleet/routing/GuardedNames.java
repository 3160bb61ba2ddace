package org.bolabaden.outrider.fleet.routing;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.EdgeScheme;
import org.bolabaden.outrider.config.registry.NodeName;
import org.bolabaden.outrider.fleet.discovery.offers.NodeOffers;
import org.bolabaden.outrider.fleet.discovery.offers.OfferedRoute;
import org.bolabaden.outrider.fleet.discovery.passthrough.NameClaim;
import org.bolabaden.outrider.fleet.discovery.passthrough.Outages;
import org.bolabaden.outrider.fleet.discovery.passthrough.SniName;
import org.bolabaden.outrider.fleet.ownership.Claim;
import org.bolabaden.outrider.fleet.ownership.NameOwners;
import org.bolabaden.outrider.fleet.ownership.Refusal;
import org.bolabaden.outrider.fleet.ownership.StoppedClaims;

/**
 * Keeps a guarded name from an open rival of another kind of label, and from one that is passed through. Among HTTP routers
 * {@link NameOwners} does the same. Pure, and equal on all nodes that have the same offers.
 *
 * <p>An owner with a guard holds its name against the open containers of other nodes that rank below it. It goes on holding for ten minutes
 * after it has stopped, and for as long as Docker has the stopped container, so that a restart opens nothing.
 * A container that starts after the owner has stopped, or after its node has died,
 * is its replacement.
 *
 * @param holds the guarded owners of each name
 */
record GuardedNames(Map<SniName, List<Hold>> holds) {

    /**
     * One guarded owner.
     *
     * @param passed its kind; empty for an HTTP router
     * @param ended when it stopped, or its node died; empty while it serves
     */
    record Hold(
            NodeName node,
            Optional<NameClaim.Kind> passed,
            int priority,
            Instant since,
            boolean stopped,
            Optional<Instant> ended) {

        /** Returns false for a container of the owner's own node, and for one that has started as its replacement. */
        boolean isRival(NodeName other, Instant otherSince) {
            return !other.equals(node) && ended.map(otherSince::isBefore).orElse(true);
        }

        /** Returns true if this owner had the connections, and not that TCP router. */
        boolean outranks(NameClaim tcp) {
            return !passed.equals(Optional.of(NameClaim.Kind.TCP))
                    || priority > tcp.priority()
                    || (priority == tcp.priority() && since.isBefore(tcp.since()));
        }
    }

    /**
     * Finds the guarded owners.
     *
     * @param owners tells which nodes services.yaml forbids a host, and which are dead
     * @param awaited tells whether a node's stopped container keeps its claim to a host beyond ten minutes
     */
    static GuardedNames of(
            Map<NodeName, NodeOffers> offers, NameOwners owners, BiPredicate<NodeName, String> awaited, Instant now) {
        Map<SniName, List<Hold>> holds = new HashMap<>();
        new TreeMap<>(offers).forEach((node, said) -> {
            BiConsumer<SniName, Hold> add = (name, hold) -> {
                boolean forgotten = hold.stopped()
                        && StoppedClaims.isOver(hold.ended().orElseThrow(), now)
                        && !awaited.test(node, name.host());
                if (!forgotten && owners.whyNot(name.host(), node).isEmpty()) {
                    holds.computeIfAbsent(name, _ -> new ArrayList<>()).add(hold);
                }
            };
            Optional<Instant> death = Optional.ofNullable(owners.nodes().dead().get(node));
            said.passed().claims().stream()
                    .filter(claim -> claim.isGuarded() && claim.standing() != NameClaim.Standing.OWN)
                    .forEach(claim -> add.accept(
                            claim.name(),
                            new Hold(node, Optional.of(claim.kind()), claim.priority(), claim.since(), false, death)));
            said.passed()
                    .stopped()
                    .forEach(one -> add.accept(
                            one.name(),
                            new Hold(
                                    node,
                                    Optional.of(one.kind()),
                                    one.priority(),
                                    one.since(),
                                    true,
                                    Optional.of(one.gone()))));
            said.routes().stream()
                    .filter(GuardedNames::isStoppedAndGuarded)
                    .forEach(route -> add.accept(
                            forVisitors(route.host().text()),
                            new Hold(node, Optional.empty(), 0, route.since(), true, route.gone())));
        });
        return new GuardedNames(holds);
    }

    private static boolean isStoppedAndGuarded(OfferedRoute route) {
        return route.gone().isPresent()
                && route.variant(EdgeScheme.HTTPS).isPresent()
                && !route.protection().equals(Claim.Guard.NONE);
    }

    private static SniName forVisitors(String host) {
        return new SniName(host, SniName.VISITORS);
    }

    private Stream<Hold> holdsAgainst(SniName name, NodeName rival, Instant since) {
        return holds.getOrDefault(name, List.of()).stream().filter(hold -> hold.isRival(rival, since));
    }

    /**
     * Returns the refusal of an open claim to a host, if a passed name holds it. An HTTP router loses only to client certificates: it
     * goes before a TCP router, as in one Traefik.
     */
    Optional<Refusal> refusal(Claim claim) {
        if (claim.isGuarded()) {
            return Optional.empty();
        }
        return holdsAgainst(forVisitors(claim.host().text()), claim.node(), claim.since())
                .filter(hold -> hold.since().isBefore(claim.since()))
                .filter(hold -> hold.passed()
                        .filter(kind ->
                                claim.source() == Claim.Source.OUTRIDER || kind == NameClaim.Kind.CLIENT_CERTIFICATE)
                        .isPresent())
                .findFirst()
                .map(hold -> Refusal.guarded(claim, hold.node()));
    }

    /** Returns the open passed names that wait for a stopped owner, each with that owner's node. A running one is chosen anyway. */
    Map<Outages.Copy, NodeName> waiting(Map<NodeName, NodeOffers> offers) {
        Map<Outages.Copy, NodeName> waiting = new HashMap<>();
        offers.forEach((node, said) -> said.passed().claims().stream()
                .filter(claim -> !claim.isGuarded())
                .forEach(claim -> holdsAgainst(claim.name(), node, claim.since())
                        .filter(hold -> hold.stopped() && hold.outranks(claim))
                        .findFirst()
                        .ifPresent(hold -> waiting.put(new Outages.Copy(node, claim.name()), hold.node()))));
        return waiting;
    }
}
