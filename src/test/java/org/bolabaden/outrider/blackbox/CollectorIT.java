package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import org.bolabaden.outrider.support.process.FreePorts;
import org.bolabaden.outrider.support.process.RunningServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * OpenTelemetry's own collector, which {@code ./verify --versions} builds, with a path before its routes as hosted ones
 * have.
 */
@Tag("long")
class CollectorIT {

    @Test
    @EnabledIfSystemProperty(named = "outrider.otelcol", matches = ".+", disabledReason = "./verify --versions runs it")
    void takesSeriesEventsAndTracesAndAgainAfterItsRestart(@TempDir Path directory) throws Exception {
        int port = FreePorts.next();
        Path configuration = Files.writeString(directory.resolve("collector.yaml"), """
                receivers:
                  otlp:
                    protocols:
                      http:
                        endpoint: "127.0.0.1:%d"
                        traces_url_path: /otlp/v1/traces
                        metrics_url_path: /otlp/v1/metrics
                        logs_url_path: /otlp/v1/logs
                exporters: {debug: {verbosity: detailed}}
                service:
                  telemetry: {metrics: {level: none}}
                  pipelines:
                    traces: {receivers: [otlp], exporters: [debug]}
                    metrics: {receivers: [otlp], exporters: [debug]}
                    logs: {receivers: [otlp], exporters: [debug]}
                """.formatted(port));
        String[] command = {System.getProperty("outrider.otelcol"), "--config", configuration.toString()};
        try (Sidecar sidecar = new Sidecar(directory)
                .watcher("node: n1\notlp: {endpoint: \"http://127.0.0.1:%d/otlp\", interval: 1s}\n".formatted(port))
                .services("version: 1\ntcp: {site: {port: 8080, backends: [\"127.0.0.1:%d\"]}}\n"
                        .formatted(FreePorts.next()))) {
            try (RunningServer collector = new RunningServer(directory, port, command)) {
                sidecar.start();
                await().atMost(Sidecar.TIMEOUT)
                        .untilAsserted(() -> assertThat(collector.log())
                                .contains(
                                        "service.name: Str(outrider)",
                                        "Name: outrider_backend_up",
                                        "DataType: Histogram",
                                        "EventName: backend_down")
                                .containsPattern("Name +: verdict"));
            }
            sidecar.awaitEvent("otlp_failed", event -> true);
            try (var _ = new RunningServer(directory, port, command)) {
                sidecar.awaitEvent("otlp_recovered", event -> true);
            }
        }
    }
}
