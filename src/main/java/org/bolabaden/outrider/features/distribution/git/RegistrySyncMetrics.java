package org.bolabaden.outrider.features.distribution.git;

import io.micrometer.core.instrument.Tags;
import java.util.Map;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.running.RegistryReloader;
import org.bolabaden.outrider.support.observe.DynamicLabelMeters;

/**
 * The metrics {@code outrider_registry_info{version}}, {@code outrider_distribution_fetches_total{result}} and, while a
 * repository is configured, {@code outrider_distribution_last_success_timestamp_seconds}.
 */
public final class RegistrySyncMetrics {
    private RegistrySyncMetrics() {}

    /** Registers the metrics of distribution. */
    public static void register(RegistryReloader reloader, GitPollingStage distribution, DynamicLabelMeters meters) {
        meters.gauges(
                "outrider.registry.info",
                "Always 1. The version label is a hash of the running services.yaml,"
                        + " equal on nodes with equal files.",
                () -> Map.of(Tags.of("version", reloader.running().registry().version()), 1));
        meters.counters(
                "outrider.distribution.fetches",
                "Fetches from the repository of services.yaml, by result.",
                () -> distribution.fetchCounts().entrySet().stream()
                        .collect(Collectors.toMap(entry -> Tags.of("result", entry.getKey()), Map.Entry::getValue)));
        meters.gauge(
                "outrider.distribution.last.success.timestamp.seconds",
                "Time of the last successful fetch from the repository, in seconds since 1970.",
                () -> distribution.lastSuccess().map(at -> at.toEpochMilli() / 1e3));
    }
}
