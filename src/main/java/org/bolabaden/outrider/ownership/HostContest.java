package org.bolabaden.outrider.ownership;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.registry.NodeName;

/** Decides among the claims for one host that services.yaml and the host's name allow. Used once. */
final class HostContest {
    private final List<Claim> left;
    private final List<NodeName> listed;
    private final NodeStates nodes;
    private final List<Refusal> refused = new ArrayList<>();

    /**
     * Creates the contest.
     *
     * @param claims the oldest first
     * @param listed the host's {@code nodes} in services.yaml
     */
    HostContest(List<Claim> claims, List<NodeName> listed, NodeStates nodes) {
        this.left = new ArrayList<>(claims);
        this.listed = listed;
        this.nodes = nodes;
    }

    Ownership decide() {
        firstOfItsKind().ifPresent(this::keepOneKind);
        refuse(new Succession(running(), nodes).refusals());
        List<List<Claim>> groups = new ArrayList<>();
        running().forEach(claim -> enter(claim, groups));
        List<NodeName> turns = turns(groups);
        groups.forEach(twins -> twins.sort(Comparator.comparing(claim -> turns.indexOf(claim.node()))));
        return new Ownership(groups, refused);
    }

    /**
     * Returns the claims that count. A claim that is gone counts only while none runs, since it would take requests
     * from a running one.
     */
    private List<Claim> running() {
        List<Claim> running = left.stream().filter(Claim::runs).toList();
        return running.isEmpty() ? List.copyOf(left) : running;
    }

    /** The oldest claim that counts. A guarded claim also counts while its container restarts. */
    private Optional<Claim> firstOfItsKind() {
        List<Claim> running = running();
        return left.stream()
                .filter(claim -> running.contains(claim) || (claim.isGuarded() && !isSucceeded(claim)))
                .findFirst();
    }

    /** The kind of label that had the host first keeps it, unless all its claims are dead and have an heir. */
    private void keepOneKind(Claim first) {
        List<Claim> kind = running().stream()
                .filter(claim -> claim.source() == first.source())
                .toList();
        Succession succession = new Succession(running(), nodes);
        if (!kind.isEmpty() && kind.stream().allMatch(succession::isReplaced)) {
            refuse(succession.refusals());
            left.removeIf(claim -> claim.source() == first.source());
        } else {
            refuse(left.stream()
                    .filter(claim -> claim.source() != first.source())
                    .map(claim -> Refusal.contested(claim, first, nodes)));
        }
    }

    private boolean isSucceeded(Claim gone) {
        return left.stream()
                .filter(claim -> claim.runs() && claim.source() != gone.source())
                .allMatch(claim -> claim.since().isAfter(gone.gone().orElseThrow()));
    }

    /**
     * Twins serve together, and so do all listed nodes that let in the same visitors. Different applications under one rule are no
     * contest where their priorities differ: as on one host, the higher one gets the requests.
     */
    private void enter(Claim claim, List<List<Claim>> groups) {
        Optional<List<Claim>> twins = groups.stream()
                .filter(group -> claim.isTwinOf(group.getFirst())
                        || (!listed.isEmpty()
                                && claim.hasRuleOf(group.getFirst())
                                && claim.letsInLike(group.getFirst())))
                .findFirst();
        if (twins.isPresent()) {
            twins.get().add(claim);
            return;
        }
        groups.stream()
                .map(List::getFirst)
                .filter(first -> claim.hasRuleOf(first) && (!listed.isEmpty() || claim.ranksLike(first)))
                .findFirst()
                .ifPresentOrElse(
                        first -> refused.add(Refusal.contested(claim, first, nodes)),
                        () -> groups.add(new ArrayList<>(List.of(claim))));
    }

    /**
     * Returns the order in which the nodes take turns: that of {@code nodes}, or else by age. It is one order for all
     * rules of the host, so that they all lead to the same node.
     */
    private List<NodeName> turns(List<List<Claim>> groups) {
        return groups.stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparing((Claim claim) -> listed.indexOf(nodes.present(claim.node())))
                        .thenComparing(Claim.OLDEST_FIRST))
                .map(Claim::node)
                .distinct()
                .toList();
    }

    private void refuse(Stream<Refusal> refusals) {
        for (Refusal refusal : refusals.toList()) {
            if (left.removeIf(refusal.claim()::equals)) {
                refused.add(refusal);
            }
        }
    }
}
