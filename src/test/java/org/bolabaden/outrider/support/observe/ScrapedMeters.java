package org.bolabaden.outrider.support.observe;

import io.micrometer.core.instrument.Clock;
import java.util.List;

/** Meters as the sidecar has them, read the way Prometheus does. */
@SuppressWarnings("deprecation") // The registry that Quarkus uses.
public final class ScrapedMeters {
    private final SharedPrometheusRegistry collectors = new SharedPrometheusRegistry();
    private final io.micrometer.prometheus.PrometheusMeterRegistry registry =
            new io.micrometer.prometheus.PrometheusMeterRegistry(key -> null, collectors, Clock.SYSTEM);
    private final DynamicLabelMeters sampled = new DynamicLabelMeters(registry);

    public ScrapedMeters() {
        collectors.sample(sampled);
    }

    public DynamicLabelMeters sampled() {
        return sampled;
    }

    /** The samples, without comments. */
    public List<String> lines() {
        return registry.scrape().lines().filter(line -> !line.startsWith("#")).toList();
    }
}
