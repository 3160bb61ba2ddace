package org.bolabaden.outrider.report.otlp;

import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.util.Collection;

/** Exports spans over OTLP, and reports when that fails. */
record MonitoredSpanExporter(SpanExporter to, ExportFailureReporter outage) implements SpanExporter {
    @Override
    public CompletableResultCode export(Collection<SpanData> spans) {
        return outage.watch(to.export(spans));
    }

    @Override
    public CompletableResultCode flush() {
        return to.flush();
    }

    @Override
    public CompletableResultCode shutdown() {
        return to.shutdown();
    }
}
