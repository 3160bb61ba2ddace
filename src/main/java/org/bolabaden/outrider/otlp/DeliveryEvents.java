package org.bolabaden.outrider.otlp;

import io.opentelemetry.sdk.common.CompletableResultCode;
import java.util.Objects;
import java.util.Optional;
import org.bolabaden.outrider.observe.Event;
import org.bolabaden.outrider.observe.EventSink;
import org.bolabaden.outrider.observe.Trouble;

/** Tells once when a signal cannot be delivered, and once when it can be again. */
final class DeliveryEvents {
    private final String signal;
    private final Trouble trouble;

    /**
     * Nothing failed yet.
     *
     * @param signal what is sent, for people
     */
    DeliveryEvents(EventSink events, String signal) {
        this.signal = signal;
        this.trouble = new Trouble(events);
    }

    /** Looks at what becomes of a delivery. */
    CompletableResultCode watch(CompletableResultCode delivery) {
        return delivery.whenComplete(() -> {
            if (delivery.isSuccess()) {
                trouble.ends(() -> Event.info("otlp_recovered").reason(signal + " are delivered again"));
            } else {
                trouble.begins(
                        () -> Event.warn("otlp_failed")
                                .reason(
                                        signal + " cannot be delivered: " + why(delivery)
                                                + "; see that otlp.endpoint and headers_file are right, and that it takes all of otlp.signals"));
            }
        });
    }

    private static String why(CompletableResultCode delivery) {
        return Optional.ofNullable(delivery.getFailureThrowable())
                .map(failure -> Objects.requireNonNullElse(
                        failure.getMessage(), failure.getClass().getSimpleName()))
                .orElse("the receiver does not take them");
    }
}
