package org.bolabaden.outrider.features.certificates.order;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.bolabaden.outrider.features.certificates.order.acme.OrderHandle;
import org.bolabaden.outrider.features.certificates.order.acme.TimeMinMax;
import org.bolabaden.outrider.features.fleet.certificates.CertificateMetadata;
import org.bolabaden.outrider.features.fleet.certificates.CertificateNames;
import org.bolabaden.outrider.support.time.Backoff;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Keeps the orders that the CA may still complete on disk, and says when to ask for each. ZeroSSL can take hours, and a
 * new order would only queue behind the first. Only the ordering thread uses this class.
 */
final class UnfinishedOrders {
    private static final Duration KEPT = Duration.ofDays(1);
    private static final Backoff POLLS = new Backoff(Duration.ofSeconds(2), Duration.ofMinutes(5));

    private final OrderStateFiles files;
    private final Map<CertificateNames, UnfinishedOrder> orders = new TreeMap<>();
    private final Map<CertificateNames, NextPoll> polls = new HashMap<>();

    private record NextPoll(int earlier, Deadline due) {}

    UnfinishedOrders(OrderStateFiles files) {
        this.files = files;
        files.unfinished().forEach(order -> orders.put(order.handle().names(), order));
    }

    Optional<OrderHandle> of(CertificateNames names) {
        return Optional.ofNullable(orders.get(names)).map(UnfinishedOrder::handle);
    }

    /**
     * An order that was taken up again keeps its age. Its key tells, because a CA may give a new order the URL of a
     * pending one.
     */
    void keep(UnfinishedOrder order) {
        CertificateNames names = order.handle().names();
        if (of(names)
                .filter(known ->
                        known.key().getPublic().equals(order.handle().key().getPublic()))
                .isEmpty()) {
            orders.put(names, order);
            polls.remove(names);
            files.saveUnfinished(orders.values());
        }
    }

    void drop(CertificateNames names) {
        dropIf(order -> order.handle().names().equals(names));
    }

    /**
     * Drops the orders that are too old, those of another account, and those whose names have got a certificate
     * meanwhile.
     */
    void dropOutdated(AcmeAccount account, Map<CertificateNames, CertificateMetadata> held, Instant now) {
        dropIf(order -> now.isAfter(order.since().plus(KEPT))
                || !order.account().equals(account.id())
                || Optional.ofNullable(held.get(order.handle().names()))
                        .filter(certificate -> !certificate.fingerprint().equals(order.renews()))
                        .isPresent());
    }

    private void dropIf(Predicate<UnfinishedOrder> ended) {
        if (orders.values().removeIf(ended)) {
            polls.keySet().retainAll(orders.keySet());
            files.saveUnfinished(orders.values());
        }
    }

    boolean isEmpty() {
        return orders.isEmpty();
    }

    /** Returns an order of these names that is due for a poll. */
    Optional<UnfinishedOrder> due(Set<CertificateNames> among) {
        return orders.values().stream()
                .filter(order -> among.contains(order.handle().names()))
                .filter(order -> nextPoll(order.handle().names()).due().hasPassed())
                .findFirst();
    }

    /** Postpones the next poll, at least for as long as the CA has asked. */
    void polled(CertificateNames names, Duration retryAfter) {
        int count = nextPoll(names).earlier() + 1;
        polls.put(names, new NextPoll(count, Deadline.after(TimeMinMax.max(POLLS.after(count), retryAfter))));
    }

    /** Returns the time until one of these names is due for a poll, or the limit if that is sooner. */
    Duration pause(Set<CertificateNames> among, Duration limit) {
        return orders.keySet().stream()
                .filter(among::contains)
                .map(names -> nextPoll(names).due().remaining())
                .reduce(limit, TimeMinMax::min);
    }

    private NextPoll nextPoll(CertificateNames names) {
        return polls.getOrDefault(names, new NextPoll(0, Deadline.now()));
    }
}
