package org.bolabaden.outrider.fleet.routing.services;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.routes.EntryPointScheme;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.discovery.passthrough.PassthroughName;
import org.bolabaden.outrider.fleet.discovery.passthrough.UnavailablePassthroughCopies;
import org.bolabaden.outrider.fleet.ownership.AbsentNodes;
import org.bolabaden.outrider.fleet.ownership.HostNameOwnershipRules;
import org.bolabaden.outrider.fleet.ownership.RejectedHostNameClaim;
import org.bolabaden.outrider.fleet.ownership.RouteClaim;
import org.bolabaden.outrider.support.names.ClaimedHost;

/**
 * Keeps a protected name from an open rival of another kind of label, and from one that is passed through. Among HTTP
 * routers {@link HostNameOwnershipRules} does the same. Pure, and equal on all nodes that have the same routes.
 *
 * <p>An owner with access control holds its name against the open containers of other nodes that rank below it. It goes
 * on holding for ten minutes after it has stopped, and for as long as Docker has the stopped container, so that a
 * restart opens nothing. A container that starts after the owner has stopped, or after its node has died,
 * is its replacement.
 *
 * @param holds the protected owners of each name
 */
record AuthBypassGuard(Map<PassthroughName, List<RouteClaim>> holds, AbsentNodes nodes) {

    /**
     * Finds the protected owners: the passthrough names, and the HTTPS routers that have stopped.
     *
     * @param rules tells which nodes services.yaml forbids a host, and which are dead
     */
    static AuthBypassGuard of(Stream<RouteClaim> claims, HostNameOwnershipRules rules) {
        return new AuthBypassGuard(
                claims.filter(claim -> claim.isProtected() && claim.sharing() != RouteClaim.Sharing.LOCAL_ONLY)
                        .filter(claim ->
                                claim.isPassthrough() || (!claim.runs() && claim.serves(EntryPointScheme.HTTPS)))
                        .filter(claim ->
                                rules.whyNot(claim.host().text(), claim.node()).isEmpty())
                        .collect(Collectors.groupingBy(PassthroughName::ofClaim)),
                rules.nodes());
    }

    /**
     * An owner holds nothing against a container of its own node, or against one that has started as its replacement.
     */
    private Stream<RouteClaim> holdsAgainst(RouteClaim rival) {
        return holds.getOrDefault(PassthroughName.ofClaim(rival), List.of()).stream()
                .filter(hold -> !hold.node().equals(rival.node()))
                .filter(hold -> hold.gone()
                        .or(() -> Optional.ofNullable(nodes.dead().get(hold.node())))
                        .map(rival.since()::isBefore)
                        .orElse(true));
    }

    /**
     * Returns the refusal of an open claim to a host, if a passthrough name holds it. An HTTP router loses only to
     * client certificates, whatever its age. It goes before a TCP router, as in one Traefik.
     */
    Optional<RejectedHostNameClaim> refusal(RouteClaim claim) {
        if (claim.isProtected()) {
            return Optional.empty();
        }
        return holdsAgainst(claim)
                .filter(hold -> claim.source() == RouteClaim.Source.OUTRIDER
                        ? hold.isPassthrough() && hold.since().isBefore(claim.since())
                        : hold.source() == RouteClaim.Source.CLIENT_CERTIFICATE)
                .findFirst()
                .map(hold -> RejectedHostNameClaim.byProtectedName(claim, hold.node()));
    }

    /**
     * Leaves out a stopped container's claim if its node runs a container that this guard has refused for the same
     * host. The requests for the stopped one would reach that container.
     */
    static List<List<RouteClaim>> withoutDetours(List<List<RouteClaim>> served, List<RejectedHostNameClaim> refused) {
        Set<Map.Entry<NodeName, ClaimedHost>> open = refused.stream()
                .filter(refusal -> refusal.kind() == RejectedHostNameClaim.Kind.GUARDED)
                .map(refusal ->
                        Map.entry(refusal.claim().node(), refusal.claim().host()))
                .collect(Collectors.toSet());
        return served.stream()
                .map(copies -> copies.stream()
                        .filter(claim -> claim.runs() || !open.contains(Map.entry(claim.node(), claim.host())))
                        .toList())
                .filter(copies -> !copies.isEmpty())
                .toList();
    }

    /**
     * Returns the open passthrough names that wait for a stopped owner, each with that owner's node. A running one is
     * chosen anyway.
     */
    Map<UnavailablePassthroughCopies.Copy, NodeName> waiting(List<RouteClaim> claims) {
        Map<UnavailablePassthroughCopies.Copy, NodeName> waiting = new HashMap<>();
        claims.stream()
                .filter(claim -> claim.isPassthrough() && !claim.isProtected())
                .forEach(claim -> holdsAgainst(claim)
                        .filter(hold -> !hold.runs() && outranks(hold, claim))
                        .findFirst()
                        .ifPresent(hold -> waiting.put(
                                new UnavailablePassthroughCopies.Copy(claim.node(), PassthroughName.ofClaim(claim)),
                                hold.node())));
        return waiting;
    }

    /** Returns true if the owner had the connections, and not that TCP router. */
    private static boolean outranks(RouteClaim owner, RouteClaim tcp) {
        return owner.source() != RouteClaim.Source.TCP_ROUTER
                || priority(owner) > priority(tcp)
                || (priority(owner) == priority(tcp) && owner.since().isBefore(tcp.since()));
    }

    private static int priority(RouteClaim passthrough) {
        return passthrough.requests().priorities().getOrDefault(EntryPointScheme.HTTPS, 0);
    }
}
