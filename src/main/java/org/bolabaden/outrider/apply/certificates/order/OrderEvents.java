package org.bolabaden.outrider.apply.certificates.order;

import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.apply.certificates.order.acme.OrderException;
import org.bolabaden.outrider.fleet.certificates.CertificateMetadata;
import org.bolabaden.outrider.fleet.certificates.CertificateNames;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;

/** Emits events and keeps counts for the results of this node's orders. */
final class OrderEvents {
    private final EventSink events;
    private final Map<String, Long> counts = new ConcurrentHashMap<>();
    private final Map<CertificateNames, String> reported = new ConcurrentHashMap<>();
    private boolean registrationFails;

    OrderEvents(EventSink events) {
        this.events = events;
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

    /** Reports when the registration of the account begins to fail, and when it no longer does. */
    void registration(Optional<OrderException> failure) {
        Optional<String> reason = failure.map(one -> one.reason() + "; " + one.remedy());
        if (reason.isPresent() != registrationFails) {
            events.emit(reason.map(Event.warn("certificate_account_failed")::reason)
                    .orElseGet(() -> Event.info("certificate_account_recovered")
                            .reason("the registration of this node's account at the CA is no longer failing")));
        }
        registrationFails = reason.isPresent();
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
