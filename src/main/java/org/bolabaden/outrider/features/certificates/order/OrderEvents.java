package org.bolabaden.outrider.features.certificates.order;

import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.certificates.order.acme.OrderException;
import org.bolabaden.outrider.features.fleet.certificates.CertificateMetadata;
import org.bolabaden.outrider.features.fleet.certificates.CertificateNames;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.events.Fault;
import org.bolabaden.outrider.support.events.Faults;

/** Emits events and keeps counts for the results of this node's orders. */
final class OrderEvents {
    private final EventSink events;
    private final Map<String, Long> counts = new ConcurrentHashMap<>();
    private final Map<CertificateNames, String> reported = new ConcurrentHashMap<>();
    private final Faults account;

    OrderEvents(EventSink events) {
        this.events = events;
        this.account = new Faults(events);
    }

    void issued(CertificateMetadata certificate, String challenge, Duration took) {
        counts.merge("issued", 1L, Long::sum);
        events.emit(Event.info("certificate_ordered")
                .reason(certificate.names() + ": validated by " + challenge + ", valid until " + certificate.notAfter())
                .took(took));
    }

    void accountReplaced(OrderException refusal) {
        events.emit(Event.warn("certificate_account_replaced")
                .reason(refusal.reason() + "; this node continues with a new account at the CA"));
    }

    void registration(Optional<OrderException> failure) {
        account.set(
                failure.map(
                        one -> Fault.ofPart(
                                Event.warn("certificate_account_failed").reason(one.reason() + "; " + one.remedy()),
                                "this node cannot register its account at the CA",
                                "Check certificates.directory and certificates.external_account in watcher.yaml. Outrider retries by itself.")));
    }

    /** Reports a failed order. A local failure is retried often, so it is reported again only if its reason changes. */
    void failed(CertificateNames names, OrderException failure) {
        boolean local = failure.kind() == OrderException.Kind.LOCAL;
        counts.merge(local ? "failed" : "refused", 1L, Long::sum);
        if (!failure.reason().equals(reported.put(names, failure.reason())) || !local) {
            events.emit(Event.warn("certificate_order_failed")
                    .reason(names + ": " + failure.reason() + "; " + failure.remedy()));
        }
    }

    /**
     * Emits {@code certificate_order_recovered} once none of the orders that were reported as failed is among the given
     * ones, which still fail.
     */
    void failing(Set<CertificateNames> sets) {
        if (reported.keySet().retainAll(sets) && reported.isEmpty()) {
            events.emit(Event.info("certificate_order_recovered")
                    .reason("this node's certificate requests are no longer failing"));
        }
    }

    /** Returns the number of orders since the start, by result. */
    Map<Tags, Long> counts() {
        return Stream.of("issued", "refused", "failed")
                .collect(Collectors.toMap(
                        result -> Tags.of("result", result), result -> counts.getOrDefault(result, 0L)));
    }
}
