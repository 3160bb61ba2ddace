package org.bolabaden.outrider.features.certificates.order;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.features.certificates.order.acme.TimeMinMax;
import org.bolabaden.outrider.features.fleet.certificates.CertificateNames;
import org.bolabaden.outrider.features.fleet.certificates.CertificateOrigin;
import org.bolabaden.outrider.support.time.Backoff;

/**
 * Decides when it is this node's turn to order a certificate that is due.
 *
 * <p>The node that ordered the present certificate goes first, since only its account renews free of the CA's
 * limits. The others follow by a hash of names and node, each a step later. A node that is down, cannot meet the
 * challenge or has just failed has no place in the queue. So the first node that can order does it at once, and a node
 * that misses its turn delays the fleet by one step.
 */
final class CertificateRequestScheduler {
    private static final Duration STEP_IF_MISSING = Duration.ofMinutes(2);
    private static final Duration STEP_IF_DUE = Duration.ofHours(1);
    private static final Backoff RETRIES = new Backoff(Duration.ofSeconds(10), Duration.ofMinutes(10));
    // The delay from one node in the queue to the next is short enough that twenty nodes can try before the certificate
    // expires.
    private static final int STEPS = 20;

    private final CertificateNames names;
    private final NodeCertificateOrderStatus own;
    private final OrderPlannerInput input;
    private final Instant now;

    CertificateRequestScheduler(
            CertificateNames names, NodeCertificateOrderStatus own, OrderPlannerInput input, Instant now) {
        this.names = names;
        this.own = own;
        this.input = input;
        this.now = now;
    }

    /**
     * Returns when this node may order the certificate that it has seen as due since {@code noticed}, allowing for rate
     * limits and for the nodes that go first.
     */
    EarliestOrderTime turn(Instant noticed) {
        EarliestOrderTime from = new EarliestOrderTime(noticed, "a certificate request is due")
                .orLater(new EarliestOrderTime(
                        own.historyOf(names).lastIssued().orElse(noticed), "a certificate request is due"))
                .orLater(OrderRateLimits.earliest(names, own, input.heldFor(names), OrderRateLimits.Occasion.DUE));
        if (input.peerHasBetter(names, now)) {
            from = new EarliestOrderTime(
                    from.at().plus(OrderInProgressAnnouncement.TIMEOUT),
                    "this node is fetching the certificate from a peer");
        }
        List<NodeCertificateOrderStatus> ahead = ahead();
        EarliestOrderTime mine = new EarliestOrderTime(
                from.at().plus(step(from.at()).multipliedBy(ahead.size())),
                ahead.isEmpty() || from.at().isAfter(now)
                        ? from.state()
                        : "the next node to request it is " + ahead.getFirst().node());
        return afterPeerClaims(ownRetry().map(mine::orLater).orElse(mine));
    }

    /** Returns when this node may order a certificate whose renewal an operator has forced here. */
    EarliestOrderTime forcedTurn() {
        return afterPeerClaims(new EarliestOrderTime(now, "an operator has forced its renewal")
                .orLater(OrderRateLimits.earliest(names, own, input.heldFor(names), OrderRateLimits.Occasion.FORCED)));
    }

    /** Returns when this node may repeat the self-test of a refused order, which it wants to do at the given time. */
    Instant retestAt(Instant desired) {
        EarliestOrderTime mine = new EarliestOrderTime(desired, "")
                .orLater(OrderRateLimits.earliest(names, own, input.heldFor(names), OrderRateLimits.Occasion.CHANGED));
        return afterPeerClaims(ownRetry().map(mine::orLater).orElse(mine)).at();
    }

    /**
     * Returns true if a peer has announced an order for the same certificate and goes first: it has already begun, or
     * is ahead in the queue.
     */
    boolean mustYield() {
        return input.peers().stream()
                .anyMatch(peer -> peer.claimOf(names, now)
                        .filter(claim -> claim.begun() || peer.place(names).compareTo(own.place(names)) < 0)
                        .isPresent());
    }

    private EarliestOrderTime afterPeerClaims(EarliestOrderTime mine) {
        return input.peers().stream()
                .flatMap(peer -> peer.claimOf(names, now).stream()
                        .map(claim -> new EarliestOrderTime(
                                TimeMinMax.max(claim.end(), mine.at()),
                                peer.activity(names, now).orElse(""))))
                .findFirst()
                .orElse(mine);
    }

    private List<NodeCertificateOrderStatus> ahead() {
        Comparator<NodeCertificateOrderStatus> order = Comparator.comparing(this::hasFailed)
                .thenComparing(node -> !hasOrdered(node))
                .thenComparing(node -> node.place(names));
        return input.peers().stream()
                .filter(peer -> peer.able().contains(names) && !peer.stuck().containsKey(names))
                .filter(peer -> order.compare(peer, own) < 0)
                .sorted(order)
                .toList();
    }

    private boolean hasFailed(NodeCertificateOrderStatus node) {
        return node.stuck().containsKey(names)
                || own.historyOf(names)
                        .refusal()
                        .filter(failure -> failure.node().equals(node.node()))
                        .isPresent();
    }

    private boolean hasOrdered(NodeCertificateOrderStatus node) {
        return input.heldFor(names)
                .filter(held -> held.origin().equals(CertificateOrigin.orderedBy(node.node())))
                .isPresent();
    }

    private Duration step(Instant from) {
        return input.heldFor(names)
                .filter(held -> !held.isExpired(from))
                .map(held -> TimeMinMax.min(
                        STEP_IF_DUE, Duration.between(from, held.notAfter()).dividedBy(STEPS)))
                .orElse(STEP_IF_MISSING);
    }

    private Optional<EarliestOrderTime> ownRetry() {
        return Optional.ofNullable(own.stuck().get(names)).map(failure -> {
            Duration wait = RETRIES.after(failure.count());
            return new EarliestOrderTime(
                    TimeMinMax.max(failure.at().plus(wait), failure.retryAfter()),
                    "this node is backing off after a" + " failed request");
        });
    }
}
