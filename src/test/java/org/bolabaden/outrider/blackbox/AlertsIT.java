package org.bolabaden.outrider.blackbox;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.bolabaden.outrider.core.haproxy.HaproxyProcess;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A real Prometheus scrapes a node, and runs the shipped rules with {@linkplain Prometheus#hurried shorter waits}.
 * {@code AlertRulesTest} has the cases of each rule.
 */
class AlertsIT {
    private static final Map<String, String> ALERTS = Map.of(
            "OutriderServiceWithoutHealthyBackend", "service=\"web\"",
            "OutriderBackendDownEverywhere", "service=\"web\"",
            "OutriderFault", "kind=\"registry\"",
            "OutriderRegistryRejected", "result=\"failure\"",
            "OutriderRegistryServingLastGood", "instance=\"node1\"");

    @Test
    void whatIsBrokenFiresAndIsOverWhenItIsFixed(@TempDir Path directory) throws IOException {
        try (Nginx web = new Nginx("web", directory).start();
                HaproxyProcess haproxy = HaproxyProcess.of(HaproxyVersion.V3_2)
                        .backend("web", "server one " + web.endpoint())
                        .start();
                Sidecar sidecar = new Sidecar(directory);
                Prometheus prometheus = new Prometheus(directory)) {
            String services = "http: {web: {backends: ['%s']}}".formatted(web.endpoint());
            sidecar.watcher("node: node1%nhaproxy: {socket: %s}%n".formatted(haproxy.socket()))
                    .services(services)
                    .start();
            prometheus.start(Map.of("node1", sidecar.port()));
            await().atMost(Sidecar.TIMEOUT)
                    .until(() -> !prometheus
                            .query("outrider_haproxy_up == 1 and on (job) outrider_backend_up == 1")
                            .isEmpty());

            web.kill();
            sidecar.services("tcp: {web: {prot: 1}}");
            ALERTS.forEach(prometheus::awaitFired);
            haproxy.kill();
            prometheus.awaitFired("OutriderHaproxyDown", "instance=\"node1\"");

            web.start();
            haproxy.restart();
            sidecar.services(services);
            prometheus.awaitQuiet();

            sidecar.kill();
            prometheus.awaitFired("OutriderSidecarDown", "instance=\"node1\"");
        }
    }
}
