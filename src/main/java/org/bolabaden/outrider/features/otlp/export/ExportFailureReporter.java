package org.bolabaden.outrider.features.otlp.export;

import io.opentelemetry.sdk.common.CompletableResultCode;
import java.util.Objects;
import java.util.Optional;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.Fault;
import org.bolabaden.outrider.support.events.Faults;

/** Keeps the fault that an OTLP signal, such as "metrics", cannot be delivered. */
record ExportFailureReporter(Faults faults, String signal) {

    /** Reports the result of a delivery once it completes. */
    CompletableResultCode watch(CompletableResultCode delivery) {
        return delivery.whenComplete(() -> faults.set(
                Optional.of(delivery).filter(done -> !done.isSuccess()).map(this::fault)));
    }

    private Fault fault(CompletableResultCode delivery) {
        String why = Optional.ofNullable(delivery.getFailureThrowable())
                .map(failure -> Objects.requireNonNullElse(
                        failure.getMessage(), failure.getClass().getSimpleName()))
                .orElse("the receiver rejects them");
        return Fault.of(Event.warn("otlp_failed")
                .about(signal)
                .reason(signal + " cannot be delivered: " + why
                        + "; check otlp.endpoint and headers_file, and that the receiver accepts all of otlp.signals"));
    }
}
