package org.bolabaden.outrider.features.otlp.export;

import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.util.Collection;

/** Exports spans over OTLP, and reports when that fails. */
record MonitoredSpanExporter(SpanExporter delegate, ExportFailureReporter reporter) implements SpanExporter {
    @Override
    public CompletableResultCode export(Collection<SpanData> spans) {
        return reporter.watch(delegate.export(spans));
    }

    @Override
    public CompletableResultCode flush() {
        return delegate.flush();
    }

    @Override
    public CompletableResultCode shutdown() {
        return delegate.shutdown();
    }
}
