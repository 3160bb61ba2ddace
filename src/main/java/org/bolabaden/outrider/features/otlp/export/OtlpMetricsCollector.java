package org.bolabaden.outrider.features.otlp.export;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import io.opentelemetry.sdk.metrics.data.AggregationTemporality;
import io.opentelemetry.sdk.metrics.data.DoublePointData;
import io.opentelemetry.sdk.metrics.data.GaugeData;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.metrics.data.MetricDataType;
import io.opentelemetry.sdk.metrics.data.SumData;
import io.opentelemetry.sdk.metrics.data.SummaryData;
import io.opentelemetry.sdk.metrics.data.SummaryPointData;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.support.observe.MetricsWriter;
import org.bolabaden.outrider.support.observe.MetricsWriter.MetricType;
import org.bolabaden.outrider.support.observe.PrometheusLabelSet;

/** Collects the metric families that a source writes, as OTLP data. */
final class OtlpMetricsCollector implements MetricsWriter {
    private final MetricBatchMetadata batch;
    private final List<MetricData> done = new ArrayList<>();
    private final Map<String, List<DoublePointData>> points = new LinkedHashMap<>();
    private String name = "";
    private String ending = "";
    private String help = "";
    private MetricType type = MetricType.GAUGE;
    private AttributesBuilder labels = Attributes.builder();

    OtlpMetricsCollector(MetricBatchMetadata batch) {
        this.batch = batch;
    }

    /** Returns all families that were written and have at least one sample. */
    List<MetricData> all() {
        finish();
        return done;
    }

    @Override
    public void family(String next, MetricType of, String description) {
        finish();
        name = next;
        type = of;
        help = description;
    }

    @Override
    public MetricsWriter sample() {
        return sample("");
    }

    @Override
    public MetricsWriter sample(String of) {
        ending = of;
        labels = Attributes.builder();
        return this;
    }

    @Override
    public MetricsWriter labels(PrometheusLabelSet shared) {
        shared.forEach(this::label);
        return this;
    }

    @Override
    public MetricsWriter label(String key, String value) {
        labels.put(AttributeKey.stringKey(key), value);
        return this;
    }

    @Override
    public void is(long value) {
        is((double) value);
    }

    @Override
    public void is(double value) {
        points.computeIfAbsent(name + ending, series -> new ArrayList<>())
                .add(DoublePointData.create(batch.began(), batch.now(), labels.build(), value, List.of()));
    }

    private void finish() {
        if (!points.isEmpty()) {
            done.add(
                    switch (type) {
                        case COUNTER ->
                            OtlpMetricData.of(
                                    batch,
                                    name,
                                    help,
                                    MetricDataType.DOUBLE_SUM,
                                    SumData.createDoubleSumData(true, AggregationTemporality.CUMULATIVE, endingIn("")));
                        case GAUGE ->
                            OtlpMetricData.of(
                                    batch,
                                    name,
                                    help,
                                    MetricDataType.DOUBLE_GAUGE,
                                    GaugeData.createDoubleGaugeData(endingIn("")));
                        case SUMMARY -> OtlpMetricData.of(batch, name, help, MetricDataType.SUMMARY, summary());
                    });
        }
        points.clear();
    }

    private List<DoublePointData> endingIn(String end) {
        return points.getOrDefault(name + end, List.of());
    }

    /**
     * Sends sum and count as one summary. As separate counters they would get {@code _total} on their way to
     * Prometheus.
     */
    private SummaryData summary() {
        Map<Attributes, Double> sums = new HashMap<>();
        endingIn("_sum").forEach(sum -> sums.put(sum.getAttributes(), sum.getValue()));
        return SummaryData.create(endingIn("_count").stream()
                .map(count -> SummaryPointData.create(
                        batch.began(),
                        batch.now(),
                        count.getAttributes(),
                        (long) count.getValue(),
                        sums.getOrDefault(count.getAttributes(), 0.0),
                        List.of()))
                .toList());
    }
}
