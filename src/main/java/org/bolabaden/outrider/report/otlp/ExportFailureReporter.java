package org.bolabaden.outrider.report.otlp;

import io.opentelemetry.sdk.common.CompletableResultCode;
import java.util.Objects;
import java.util.Optional;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.events.TrackedFault;

/** Emits one event when an OTLP signal cannot be delivered, and another when delivery works again. */
final class ExportFailureReporter {
    private final String signal;
    private final TrackedFault fault;

    /**
     * Creates the reporter for one signal.
     *
     * @param signal the signal's name in messages, such as "metrics"
     */
    ExportFailureReporter(EventSink events, String signal) {
        this.signal = signal;
        this.fault = new TrackedFault(events);
    }

    /** Reports the result of a delivery once it completes. */
    CompletableResultCode watch(CompletableResultCode delivery) {
        return delivery.whenComplete(() -> {
            if (delivery.isSuccess()) {
                fault.ends(() -> Event.info("otlp_recovered").reason(signal + " are delivered again"));
            } else {
                fault.begins(() -> Event.warn("otlp_failed")
                        .reason(signal + " cannot be delivered: " + why(delivery)
                                + "; check otlp.endpoint and headers_file,"
                                + " and that the receiver accepts all of otlp.signals"));
            }
        });
    }

    private static String why(CompletableResultCode delivery) {
        return Optional.ofNullable(delivery.getFailureThrowable())
                .map(failure -> Objects.requireNonNullElse(
                        failure.getMessage(), failure.getClass().getSimpleName()))
                .orElse("the receiver rejects them");
    }
}
