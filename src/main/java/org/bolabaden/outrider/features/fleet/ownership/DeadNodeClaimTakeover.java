package org.bolabaden.outrider.features.fleet.ownership;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Passes the claims of dead nodes on to living ones, for one host.
 *
 * <p>A container that was started after the node's last sign of life counts as a replacement, and always inherits the
 * host name. A container that was there before is another application that had lost the name. It inherits only a name
 * without access control: Outrider cannot compare two auth middlewares, and a node's death must not let in the clients
 * that the node refused.
 *
 * @param claims the oldest first
 */
record DeadNodeClaimTakeover(List<RouteClaim> claims, AbsentNodes nodes) {
    /**
     * Takes the host from each container on a dead node that a living container replaces. If the dead one had access
     * control, containers that had lost the host to it before the node died stay refused.
     */
    Stream<RejectedHostNameClaim> refusals() {
        return claims.stream()
                .filter(this::isReplaced)
                .flatMap(dead -> passOn(dead, heir(dead).orElseThrow()));
    }

    boolean isReplaced(RouteClaim claim) {
        return nodes.isDead(claim.node())
                && living().noneMatch(claim::isCopyOf)
                && heir(claim).isPresent();
    }

    private Optional<RouteClaim> heir(RouteClaim dead) {
        return living().filter(claim -> rescues(claim, dead) || (!dead.isProtected() && claim.yieldsTo(dead)))
                .findFirst();
    }

    /**
     * Returns true if the container of {@code claim} started after the node of {@code dead} died, and takes over its
     * requests. A router for the whole host does not replace a protected path, which it would open to everyone.
     */
    private boolean rescues(RouteClaim claim, RouteClaim dead) {
        return isAfterDeath(claim, dead)
                && (claim.competesWith(dead) || (claim.requests().all() && !dead.isProtected()));
    }

    /**
     * Gives the host of a dead node's container to its replacement, {@code heir}. If the dead one had access control,
     * the containers that had lost to it are refused too: they are older than the replacement, and would otherwise win
     * the host.
     */
    private Stream<RejectedHostNameClaim> passOn(RouteClaim dead, RouteClaim heir) {
        Stream<RejectedHostNameClaim> keptOut = living().filter(
                        claim -> dead.isProtected() && !isAfterDeath(claim, dead))
                .filter(claim -> claim.yieldsTo(dead) && !claim.isCopyOf(heir))
                .map(claim -> RejectedHostNameClaim.contested(claim, heir, nodes));
        return Stream.concat(Stream.of(RejectedHostNameClaim.replaced(dead, heir)), keptOut);
    }

    /**
     * Returns true if the container of {@code claim} appeared after the node of {@code dead} died. If copies of
     * {@code dead} are on dead nodes too, the last death counts.
     */
    private boolean isAfterDeath(RouteClaim claim, RouteClaim dead) {
        return claims.stream()
                .filter(copy -> copy.isCopyOf(dead) && nodes.isDead(copy.node()))
                .allMatch(copy -> claim.since().isAfter(death(copy)));
    }

    private Instant death(RouteClaim claim) {
        return Objects.requireNonNull(nodes.dead().get(claim.node()));
    }

    private Stream<RouteClaim> living() {
        return claims.stream().filter(claim -> claim.runs() && !nodes.isDead(claim.node()));
    }
}
