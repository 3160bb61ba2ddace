package org.bolabaden.outrider.features.otlp.export;

import io.opentelemetry.exporter.otlp.http.logs.OtlpHttpLogRecordExporter;
import io.opentelemetry.exporter.otlp.http.metrics.OtlpHttpMetricExporter;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.OpenTelemetrySdkBuilder;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.common.InstrumentationScopeInfo;
import io.opentelemetry.sdk.logs.SdkLoggerProvider;
import io.opentelemetry.sdk.logs.data.LogRecordData;
import io.opentelemetry.sdk.logs.export.BatchLogRecordProcessor;
import io.opentelemetry.sdk.logs.export.LogRecordExporter;
import io.opentelemetry.sdk.metrics.InstrumentType;
import io.opentelemetry.sdk.metrics.SdkMeterProvider;
import io.opentelemetry.sdk.metrics.data.AggregationTemporality;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.metrics.export.MetricExporter;
import io.opentelemetry.sdk.metrics.export.PeriodicMetricReader;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.BatchSpanProcessor;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import io.prometheus.client.CollectorRegistry;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Otlp;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdictChange;
import org.bolabaden.outrider.support.events.EventLog;
import org.bolabaden.outrider.support.events.Faults;
import org.bolabaden.outrider.support.observe.MetricsWriter;

/**
 * Sends metrics, traces and logs to a collector over OTLP/HTTP (protobuf, as of OTLP 1.x), in the background. Callers
 * never wait, queues are bounded, and data that the collector does not accept in time is lost.
 */
public final class BackgroundOtlpExporter implements AutoCloseable {
    private static final String SCOPE = "org.bolabaden.outrider";
    private static final Duration SOON = Duration.ofSeconds(1);
    private static final Duration DEADLINE = Duration.ofSeconds(5);
    private static final long PARTING_MS = 2_000;

    private final InstantSource clock;
    private final OpenTelemetrySdk sdk;
    private final Optional<HealthChangeSpanWriter> spans;
    private final Runnable unfollow;
    private PendingHealthChangeTraces traces;

    /**
     * All series of this process.
     *
     * @param meters the meters of Micrometer
     * @param sources the series that are generated for each export
     */
    public record Series(CollectorRegistry meters, Supplier<List<MetricsWriter.Source>> sources) {}

    private BackgroundOtlpExporter(
            NodeSettings settings, URI endpoint, String version, EventLog events, Series series, InstantSource clock) {
        this.clock = clock;
        this.traces = new PendingHealthChangeTraces(settings.haproxy().socket().isPresent());
        Otlp otlp = settings.otlp();
        Resource resource = Resource.builder()
                .put("service.name", "outrider")
                .put("service.version", version)
                .put("service.instance.id", settings.node().value())
                .put("host.name", settings.node().value())
                .build();
        Receiver receiver = new Receiver(
                endpoint,
                otlp.headersFile()
                        .map(file -> new CollectorRequestHeaders(file, events))
                        .<Supplier<Map<String, String>>>map(headers -> headers::read)
                        .orElse(Map::of));
        OpenTelemetrySdkBuilder builder = OpenTelemetrySdk.builder();
        if (otlp.signals().contains(Otlp.Signal.METRICS)) {
            builder.setMeterProvider(metrics(receiver, resource, otlp.interval(), events, series));
        }
        if (otlp.signals().contains(Otlp.Signal.LOGS)) {
            builder.setLoggerProvider(logs(receiver, resource, events));
        }
        if (otlp.signals().contains(Otlp.Signal.TRACES)) {
            builder.setTracerProvider(traces(receiver, resource, events));
        }
        sdk = builder.build();
        spans = otlp.signals().contains(Otlp.Signal.TRACES)
                ? Optional.of(new HealthChangeSpanWriter(sdk.getTracer(SCOPE)))
                : Optional.empty();
        unfollow = otlp.signals().contains(Otlp.Signal.LOGS)
                ? events.follow(new EventLogRecordWriter(sdk.getLogsBridge().get(SCOPE))::write)
                : () -> {};
    }

    /** The collector to which all signals are sent. */
    private record Receiver(URI endpoint, Supplier<Map<String, String>> headers) {
        String path(String signal) {
            // Remove a signal's path, because some users configure the URL of a single signal.
            String base = endpoint.getRawPath().replaceFirst("(/v1/(metrics|traces|logs))?/*$", "");
            return endpoint.getScheme() + "://" + endpoint.getRawAuthority() + base + "/v1/" + signal
                    + (endpoint.getRawQuery() == null ? "" : "?" + endpoint.getRawQuery());
        }
    }

    /**
     * Starts the export. Without a configured collector, it returns empty and loads none of the SDK.
     *
     * @param version Outrider's version
     */
    public static Optional<BackgroundOtlpExporter> start(
            NodeSettings settings, String version, EventLog events, Series series, InstantSource clock) {
        return settings.otlp()
                .endpoint()
                .map(endpoint -> new BackgroundOtlpExporter(settings, endpoint, version, events, series, clock));
    }

    private static SdkTracerProvider traces(Receiver receiver, Resource resource, EventLog events) {
        OtlpHttpSpanExporter to = OtlpHttpSpanExporter.builder()
                .setEndpoint(receiver.path("traces"))
                .setHeaders(receiver.headers())
                .setTimeout(DEADLINE)
                .setComponentLoader(OtlpSender.loader())
                .build();
        return SdkTracerProvider.builder()
                .setResource(resource)
                .addSpanProcessor(BatchSpanProcessor.builder(
                                new MonitoredSpanExporter(to, new ExportFailureReporter(new Faults(events), "traces")))
                        .setScheduleDelay(SOON)
                        .build())
                .build();
    }

    private static SdkLoggerProvider logs(Receiver receiver, Resource resource, EventLog events) {
        OtlpHttpLogRecordExporter to = OtlpHttpLogRecordExporter.builder()
                .setEndpoint(receiver.path("logs"))
                .setHeaders(receiver.headers())
                .setTimeout(DEADLINE)
                .setComponentLoader(OtlpSender.loader())
                .build();
        return SdkLoggerProvider.builder()
                .setResource(resource)
                .addLogRecordProcessor(BatchLogRecordProcessor.builder(
                                new MonitoredLogExporter(to, new ExportFailureReporter(new Faults(events), "logs")))
                        .setScheduleDelay(SOON)
                        .build())
                .build();
    }

    private SdkMeterProvider metrics(
            Receiver receiver, Resource resource, Duration interval, EventLog events, Series series) {
        OtlpHttpMetricExporter to = OtlpHttpMetricExporter.builder()
                .setEndpoint(receiver.path("metrics"))
                .setHeaders(receiver.headers())
                .setTimeout(DEADLINE)
                .setComponentLoader(OtlpSender.loader())
                .build();
        long began = nanos(clock.instant());
        return SdkMeterProvider.builder()
                .setResource(resource)
                .registerMetricReader(PeriodicMetricReader.builder(new MonitoredMetricExporter(
                                to, new ExportFailureReporter(new Faults(events), "metrics")))
                        .setInterval(interval)
                        .build())
                .registerMetricProducer(of -> collect(
                        new MetricBatchMetadata(
                                of, InstrumentationScopeInfo.create(SCOPE), began, nanos(clock.instant())),
                        series))
                .build();
    }

    private static List<MetricData> collect(MetricBatchMetadata batch, Series series) {
        List<MetricData> all = new ArrayList<>(new MeterToOtlpConverter(series.meters()).all(batch));
        OtlpMetricsCollector families = new OtlpMetricsCollector(batch);
        series.sources().get().forEach(source -> source.write(families));
        all.addAll(families.all());
        return all;
    }

    private static long nanos(Instant at) {
        return TimeUnit.SECONDS.toNanos(at.getEpochSecond()) + at.getNano();
    }

    /**
     * Starts the trace of a changed verdict. Any thread may call this.
     *
     * @param last the check that decided the verdict; empty if no check did
     */
    public void judged(BackendVerdictChange change, Optional<ProbeResult> last) {
        if (spans.isEmpty() || change.before().status() == change.after().status()) {
            return;
        }
        HealthChangeTrace trace = new HealthChangeTrace(
                HealthChangeSpanWriter.about(change),
                last.map(check -> new HealthChangeTrace.Span(
                        check.at(), check.at().plusNanos(check.timings().total()))),
                clock.instant(),
                Optional.empty(),
                Optional.empty());
        synchronized (this) {
            traces = traces.judged(trace);
        }
    }

    /**
     * Records in the traces that a plan was made. Any thread may call this.
     *
     * @param began when the planner read the verdicts
     */
    public void planned(long sequence, Instant began) {
        write(take(before -> before.planned(sequence, began, clock.instant())));
    }

    /** Records in the traces that HAProxy was confirmed to follow the given plan. Any thread may call this. */
    public void proven(long sequence) {
        write(take(before -> before.proven(sequence, clock.instant())));
    }

    private synchronized List<HealthChangeTrace> take(
            java.util.function.Function<PendingHealthChangeTraces, PendingHealthChangeTraces.Step> update) {
        PendingHealthChangeTraces.Step step = update.apply(traces);
        traces = step.next();
        return step.done();
    }

    private void write(List<HealthChangeTrace> done) {
        spans.ifPresent(to -> done.forEach(to::write));
    }

    /** Sends the remaining data, for at most two seconds. */
    @Override
    public void close() {
        unfollow.run();
        sdk.shutdown().join(PARTING_MS, TimeUnit.MILLISECONDS);
    }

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

    /** Exports log records over OTLP, and reports when that fails. */
    record MonitoredLogExporter(LogRecordExporter delegate, ExportFailureReporter reporter)
            implements LogRecordExporter {
        @Override
        public CompletableResultCode export(Collection<LogRecordData> records) {
            return reporter.watch(delegate.export(records));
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

    /** Exports metrics over OTLP, and reports when that fails. */
    record MonitoredMetricExporter(MetricExporter delegate, ExportFailureReporter reporter) implements MetricExporter {
        @Override
        public AggregationTemporality getAggregationTemporality(InstrumentType type) {
            return delegate.getAggregationTemporality(type);
        }

        @Override
        public CompletableResultCode export(Collection<MetricData> metrics) {
            return reporter.watch(delegate.export(metrics));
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
}
