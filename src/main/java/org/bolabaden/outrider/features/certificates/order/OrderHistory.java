package org.bolabaden.outrider.features.certificates.order;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.certificates.order.acme.OrderException;
import org.bolabaden.outrider.features.certificates.order.acme.TimeMinMax;
import org.bolabaden.outrider.features.fleet.certificates.CertificateNames;

/** A node's memory of orders: the fleet's history, and its own failures. It does no I/O and is not thread-safe. */
final class OrderHistory {
    private static final Duration CLOCK_SLACK = Duration.ofHours(1);
    // This limits how much history a peer can make this node keep and pass on.
    private static final int MAX_SETS = 1_000;

    private final NodeName node;
    private final Map<CertificateNames, IssuanceHistory> history;
    private final Map<CertificateNames, FailedOrder> stuck = new HashMap<>();

    OrderHistory(NodeName node, Map<CertificateNames, IssuanceHistory> history) {
        this.node = node;
        this.history = new HashMap<>(history);
    }

    Map<CertificateNames, IssuanceHistory> history() {
        return history;
    }

    Map<CertificateNames, FailedOrder> stuck() {
        return stuck;
    }

    void merge(Map<CertificateNames, IssuanceHistory> reported, Instant now) {
        reported.forEach((names, more) -> {
            IssuanceHistory recent = more.equals(history.get(names)) ? IssuanceHistory.EMPTY : recent(more, now);
            if (!recent.equals(IssuanceHistory.EMPTY) && (history.size() < MAX_SETS || history.containsKey(names))) {
                history.merge(names, recent, IssuanceHistory::merge);
            }
        });
    }

    /**
     * Drops old history. Call it only with a time that the CA has just confirmed, because a wrong clock would
     * drop everything.
     */
    void forgetOld(Instant now) {
        history.replaceAll((names, known) -> recent(known, now));
        history.values().removeIf(IssuanceHistory.EMPTY::equals);
    }

    private static IssuanceHistory recent(IssuanceHistory all, Instant now) {
        return all.between(now.minus(IssuanceHistory.KEPT), now.plus(CLOCK_SLACK));
    }

    /**
     * Records a successful order.
     *
     * @param first whether the fleet had no certificate for these names
     * @param exempt whether the CA counts it against no limit
     */
    void issued(CertificateNames names, boolean first, boolean exempt, Instant now) {
        // A success cancels a refusal only if it is later, so it is dated at least one second after it.
        Instant at = refusal(names)
                .map(failure -> TimeMinMax.max(now, failure.at().plusSeconds(1)))
                .orElse(now);
        stuck.remove(names);
        add(
                names,
                new IssuanceHistory(
                        Optional.of(at),
                        exempt ? List.of() : List.of(at),
                        first ? Optional.of(at) : Optional.empty(),
                        Optional.empty()));
    }

    void failed(CertificateNames names, boolean first, OrderException failure, Instant now) {
        if (failure.kind() == OrderException.Kind.LOCAL) {
            stuck.put(names, FailedOrder.after(Optional.ofNullable(stuck.get(names)), node, failure, now));
            return;
        }
        Optional<Instant> lost = failure.kind() == OrderException.Kind.LOST ? Optional.of(now) : Optional.empty();
        FailedOrder refusal = FailedOrder.after(refusal(names), node, failure, now);
        stuck.remove(names);
        add(
                names,
                new IssuanceHistory(
                        lost, lost.stream().toList(), first ? lost : Optional.empty(), Optional.of(refusal)));
    }

    /** Returns true if DNS-01 does not work for these names. A provider's single failure may be an accident. */
    boolean failsByDns(CertificateNames names) {
        FailedOrder here = stuck.get(names);
        return refusal(names).filter(FailedOrder::isByDns).isPresent()
                || (here != null && here.isByDns() && here.count() > 1);
    }

    Optional<FailedOrder> refusal(CertificateNames names) {
        return history.getOrDefault(names, IssuanceHistory.EMPTY).refusal();
    }

    private void add(CertificateNames names, IssuanceHistory more) {
        history.merge(names, more, IssuanceHistory::merge);
    }
}
