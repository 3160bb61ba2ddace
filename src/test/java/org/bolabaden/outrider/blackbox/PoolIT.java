package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.blackbox.FollowedFarm.soon;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Instant;
import org.bolabaden.outrider.core.haproxy.HaproxyProcess;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.core.plan.ServerPlan.Admin;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The keys of docs/reference/services.md#load-balancing reach a real HAProxy. The planner's tests have their rules. */
class PoolIT {
    @Test
    void aWindowDrainsAPanicKeepsAllServersADependencyMutesAndARecoveryStartsSlowly(@TempDir Path directory) {
        try (Nginx one = new Nginx("one", directory, "127.0.0.11", Sidecar.freePort()).start();
                Nginx two = new Nginx("two", directory, "127.0.0.12", Sidecar.freePort()).start();
                Nginx database = new Nginx("database", directory).start();
                HaproxyProcess haproxy = HaproxyProcess.of(HaproxyVersion.V2_6)
                        .backend("site", "balance roundrobin")
                        .start();
                Sidecar sidecar = new Sidecar(directory)) {
            String services = """
                    tcp:
                      site: {port: 8080, depends_on: [database], backends: ["%s", "%s"]}
                      database: {port: 5432, backends: ["%s"]}
                    """.formatted(one.endpoint(), two.endpoint(), database.endpoint());
            String window = "nodes: {127.0.0.11: {maintenance: [{from: %s, until: %s, mode: drain}]}}"
                    .formatted(Instant.now(), Instant.now().plusSeconds(3_600));
            String watcher = "node: elsewhere%nhaproxy: {socket: %s}%nhealth_checks: {slow_start: 10m, flap: off"
                    .formatted(haproxy.socket());

            sidecar.watcher(watcher + "}").services(services + window).start();
            soon(() -> assertThat(haproxy.byHand("show stat site 4 -1")).contains(",DRAIN,"));
            sidecar.services(services);
            soon(() ->
                    assertThat(haproxy.server("site", one.endpoint()).serving()).isTrue());

            database.kill();
            sidecar.awaitStatus(database.endpoint(), "down");
            two.kill();
            JsonNode muted = sidecar.awaitEvent(
                    "backend_down", event -> event.path("backend").asText().equals(two.endpoint()));
            assertThat(muted.path("level").asText()).isEqualTo("info");
            soon(() ->
                    assertThat(haproxy.server("site", two.endpoint()).serving()).isFalse());

            sidecar.watcher(watcher + ", panic: 60%}");
            soon(() ->
                    assertThat(haproxy.server("site", two.endpoint()).admin()).isEqualTo(Admin.READY));
            assertThat(sidecar.get("/metrics", "text/plain").body())
                    .contains("outrider_service_panic{service=\"site\"} 1");

            two.start();
            sidecar.awaitStatus(two.endpoint(), "up");
            soon(() ->
                    assertThat(haproxy.server("site", two.endpoint()).weight()).isBetween(1, 19));
        }
    }
}
