package org.bolabaden.outrider.features.fleet.ownership;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.values.NodeName;

/**
 * Decides which containers serve a host name that several may claim. It gets only the claims that services.yaml and the
 * host's name allow. An instance makes one decision.
 */
final class HostNameConflictResolver {
    private final List<RouteClaim> left;
    private final List<NodeName> listed;
    private final AbsentNodes nodes;
    private final List<RejectedHostNameClaim> refused = new ArrayList<>();

    /**
     * Prepares the decision on which containers serve one host name.
     *
     * @param claims the containers' claims to the host, the oldest first
     * @param listed the host's {@code nodes} in services.yaml
     */
    HostNameConflictResolver(List<RouteClaim> claims, List<NodeName> listed, AbsentNodes nodes) {
        this.left = new ArrayList<>(claims);
        this.listed = listed;
        this.nodes = nodes;
    }

    HostNameOwnership decide() {
        firstOfItsKind().ifPresent(this::keepOneKind);
        refuse(new DeadNodeClaimTakeover(running(), nodes).refusals());
        refuse(waitingForAProtectedOwner());
        List<List<RouteClaim>> groups = new ArrayList<>();
        running().forEach(claim -> enter(claim, groups));
        List<NodeName> turns = turns(groups);
        groups.forEach(copies -> copies.sort(Comparator.comparingInt(claim -> turns.indexOf(claim.node()))));
        return new HostNameOwnership(groups, refused);
    }

    /**
     * Returns the claims of running containers, or all claims if no container runs. The claim of a container that is
     * gone would otherwise take requests from a running one.
     */
    private List<RouteClaim> running() {
        List<RouteClaim> running = left.stream().filter(RouteClaim::runs).toList();
        return running.isEmpty() ? List.copyOf(left) : running;
    }

    /**
     * Returns the oldest claim that still competes for the host. A stopped container with access control still
     * competes, so that it does not lose the host during a restart.
     */
    private Optional<RouteClaim> firstOfItsKind() {
        List<RouteClaim> running = running();
        return left.stream()
                .filter(claim -> running.contains(claim) || (claim.isProtected() && !isSucceeded(claim)))
                .findFirst();
    }

    /**
     * Refuses either the containers with Traefik's labels or those with {@code outrider.http}, since the two kinds
     * never share a host. The kind that had the host first wins, unless all its containers are on dead nodes and have
     * been replaced.
     */
    private void keepOneKind(RouteClaim first) {
        List<RouteClaim> kind = running().stream()
                .filter(claim -> claim.source() == first.source())
                .toList();
        DeadNodeClaimTakeover succession = new DeadNodeClaimTakeover(running(), nodes);
        if (!kind.isEmpty() && kind.stream().allMatch(succession::isReplaced)) {
            refuse(succession.refusals());
            left.removeIf(claim -> claim.source() == first.source());
        } else {
            refuse(left.stream()
                    .filter(claim -> claim.source() != first.source())
                    .map(claim -> RejectedHostNameClaim.contested(claim, first, nodes)));
        }
    }

    /**
     * Refuses the containers that had lost their rule to a protected one which is gone for the moment, as during a
     * restart, and that let in other clients. A container that started after it had gone is its replacement. They also
     * stay refused beside a copy or a protected replacement, which may be younger than they are.
     */
    private Stream<RejectedHostNameClaim> waitingForAProtectedOwner() {
        return left.stream()
                .filter(gone -> !gone.runs() && gone.isProtected())
                .filter(gone -> replacements(gone).allMatch(RouteClaim::isProtected))
                .flatMap(gone -> left.stream()
                        .filter(claim -> claim.runs() && !claim.node().equals(gone.node()))
                        .filter(claim -> RouteClaim.OLDEST_FIRST.compare(claim, gone) > 0)
                        .filter(claim -> !claim.letsInLike(gone) && losesTo(claim, gone))
                        .filter(claim -> gone.serves(EntryPointScheme.HTTPS) || !claim.serves(EntryPointScheme.HTTPS))
                        .filter(claim -> replacements(gone).noneMatch(claim::isCopyOf))
                        .map(claim -> RejectedHostNameClaim.contested(
                                claim, replacements(gone).findFirst().orElse(gone), nodes)));
    }

    private Stream<RouteClaim> replacements(RouteClaim gone) {
        return left.stream().filter(claim -> claim.runs() && replaces(claim, gone));
    }

    private static boolean replaces(RouteClaim claim, RouteClaim gone) {
        return claim.hasRuleOf(gone)
                && (claim.isCopyOf(gone)
                        || claim.node().equals(gone.node())
                        || claim.since().isAfter(gone.gone().orElseThrow()));
    }

    private boolean isSucceeded(RouteClaim gone) {
        return left.stream()
                .filter(claim -> claim.runs() && claim.source() != gone.source())
                .allMatch(claim -> claim.since().isAfter(gone.gone().orElseThrow()));
    }

    /**
     * Adds a container's claim to a group of containers that serve a rule together, starts a new group, or refuses the
     * claim.
     *
     * <p>Copies form a group. If services.yaml lists {@code nodes} for the host, so do containers with the same rule
     * that let in the same clients. Without that list, different applications may have the same rule if their
     * priorities differ: as in a single Traefik, the higher one gets the requests.
     *
     * <p>An older container that serves only plain HTTP takes only that from a younger claim. A node reports its
     * routers with one rule as one claim, though the one for HTTPS may belong to a container that nothing competes
     * with.
     */
    private void enter(RouteClaim claim, List<List<RouteClaim>> groups) {
        Optional<RouteClaim> plainHolder = groups.stream()
                .map(List::getFirst)
                .filter(first -> claim.serves(EntryPointScheme.HTTPS) && !first.serves(EntryPointScheme.HTTPS))
                .filter(first -> !joins(claim, first) && losesTo(claim, first))
                .findFirst();
        if (plainHolder.isPresent()) {
            refused.add(RejectedHostNameClaim.contestedForPlainHttp(claim, plainHolder.get()));
            enter(claim.at(EntryPointScheme.HTTPS), groups);
            return;
        }
        Optional<List<RouteClaim>> copies =
                groups.stream().filter(group -> joins(claim, group.getFirst())).findFirst();
        if (copies.isPresent()) {
            copies.get().add(claim);
            return;
        }
        groups.stream()
                .map(List::getFirst)
                .filter(first -> losesTo(claim, first))
                .findFirst()
                .ifPresentOrElse(
                        first -> refused.add(RejectedHostNameClaim.contested(claim, first, nodes)),
                        () -> groups.add(new ArrayList<>(List.of(claim))));
    }

    private boolean joins(RouteClaim claim, RouteClaim older) {
        return claim.isCopyOf(older) || (!listed.isEmpty() && claim.hasRuleOf(older) && claim.letsInLike(older));
    }

    private boolean losesTo(RouteClaim claim, RouteClaim older) {
        return claim.hasRuleOf(older)
                && (listed.isEmpty() ? claim.ranksLike(older) : !claim.isAtOtherSchemeThan(older));
    }

    /**
     * Returns the nodes in order of preference: as the host's {@code nodes} lists them, or else the oldest claim first.
     * It is one order for all rules of the host, so that they all lead to the same node.
     */
    private List<NodeName> turns(List<List<RouteClaim>> groups) {
        return groups.stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparingInt((RouteClaim claim) -> listed.indexOf(nodes.present(claim.node())))
                        .thenComparing(RouteClaim.OLDEST_FIRST))
                .map(RouteClaim::node)
                .distinct()
                .toList();
    }

    private void refuse(Stream<RejectedHostNameClaim> refusals) {
        for (RejectedHostNameClaim refusal : refusals.toList()) {
            if (left.removeIf(refusal.claim()::equals)) {
                refused.add(refusal);
            }
        }
    }
}
