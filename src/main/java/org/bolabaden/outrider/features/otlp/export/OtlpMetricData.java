package org.bolabaden.outrider.features.otlp.export;

import io.opentelemetry.sdk.common.InstrumentationScopeInfo;
import io.opentelemetry.sdk.metrics.data.Data;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.metrics.data.MetricDataType;
import io.opentelemetry.sdk.resources.Resource;

/**
 * A metric family for OTLP. Its components are named after the methods of {@link MetricData}.
 *
 * @param getName the name as in {@code /metrics}, but without a counter's {@code _total}, which is added again on the
 *     way to Prometheus
 */
record OtlpMetricData(
        Resource getResource,
        InstrumentationScopeInfo getInstrumentationScopeInfo,
        String getName,
        String getDescription,
        String getUnit,
        MetricDataType getType,
        Data<?> getData)
        implements MetricData {
    private static final String COUNTED = "_total";

    static OtlpMetricData of(MetricBatchMetadata batch, String family, String help, MetricDataType type, Data<?> data) {
        String name = family.endsWith(COUNTED) ? family.substring(0, family.length() - COUNTED.length()) : family;
        String unit = name.contains("_seconds") ? "s" : "";
        return new OtlpMetricData(batch.resource(), batch.scope(), name, help, unit, type, data);
    }
}
