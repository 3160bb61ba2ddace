package org.bolabaden.outrider.support.observe;

import io.prometheus.client.Collector.MetricFamilySamples;
import io.prometheus.client.CollectorRegistry;
import jakarta.inject.Singleton;
import java.util.Enumeration;

/**
 * The one Prometheus registry that Micrometer's meters are read through, by {@code /metrics} and by OTLP. It replaces
 * Quarkus' own producer, which makes a new registry for every injection: what is registered there is lost.
 */
@Singleton
public class SharedPrometheusRegistry extends CollectorRegistry {
    private volatile Runnable refresh = () -> {};

    /** Makes the registry refresh these meters before every read, on the reader's thread. */
    public void sample(DynamicLabelMeters meters) {
        refresh = meters::refresh;
    }

    @Override
    public Enumeration<MetricFamilySamples> metricFamilySamples() {
        refresh.run();
        return super.metricFamilySamples();
    }
}
