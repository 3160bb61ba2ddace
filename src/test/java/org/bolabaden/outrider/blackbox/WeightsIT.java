package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.endtoend.rig.QueuedApplication;
import org.bolabaden.outrider.endtoend.rig.Regulars;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** What clients get beside a hand-written haproxy.cfg whose servers have HAProxy's default weight of 1. */
@Execution(ExecutionMode.CONCURRENT)
class WeightsIT {
    @TempDir
    Path directory;

    private WrittenPool pool;
    private final List<Regulars> crowds = new ArrayList<>();

    @AfterEach
    void stop() {
        crowds.forEach(Regulars::close);
        if (pool != null) {
            pool.close();
        }
    }

    private List<QueuedApplication> start(String balance, int workers, int millis) throws IOException {
        List<QueuedApplication> all = Stream.of("one", "two", "three")
                .map(name -> new QueuedApplication(name, workers, Duration.ofMillis(millis)))
                .toList();
        pool = new WrittenPool(HaproxyVersion.V2_6, balance, all);
        return all;
    }

    private Regulars clients(int count, String path) {
        crowds.add(new Regulars(count, () -> pool.request(path)));
        return crowds.getLast();
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(Duration.ofSeconds(90))
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(assertion);
    }

    @Test
    void aSlowServerLosesWeightUntilItRecovers() throws IOException {
        QueuedApplication slow = start("roundrobin", 20, 100).getFirst();
        Sidecar sidecar = pool.manage(directory, "elsewhere", "timeout: 5s");
        Regulars clients = clients(5, "/");
        slow.takes(Duration.ofMillis(800));

        eventually(
                () -> assertThat(clients.latest(60)).filteredOn("one"::equals).hasSizeBetween(1, 8));

        sidecar.awaitEvent(
                "weight_changed",
                event -> event.path("backend").asText().equals(pool.first())
                        && event.path("from").asInt() == 1);

        slow.takes(Duration.ofMillis(100));
        eventually(() -> assertThat(pool.weights()).containsOnly(1));
        eventually(() -> assertThat(sidecar.get("/metrics", "text/plain").body().lines())
                .filteredOn(line -> line.startsWith("outrider_backend_weight"))
                .hasSize(3)
                .allMatch(line -> line.endsWith(" 1.0")));
    }

    @Test
    void underLeastconnAFarSlowerServerRestsAndIsCalledResting() throws IOException {
        start("leastconn", 20, 50).getFirst().takes(Duration.ofMillis(500));
        Sidecar sidecar = pool.manage(directory, "elsewhere", "timeout: 5s");
        clients(3, "/");

        eventually(() -> {
            assertThat(pool.isFirstResting()).isTrue();
            assertThat(sidecar.backend(pool.first()).path("plan_reason").asText())
                    .endsWith("it is resting");
        });
    }

    @Test
    void anOverloadedPoolStaysWholeAndIsCalledOverloaded() throws IOException {
        start("roundrobin", 2, 200);
        Sidecar sidecar = pool.manage(directory, "elsewhere", "");
        Regulars clients = clients(45, "/");

        assertThat(sidecar.awaitCause("overloaded").path("subject").asText()).isEqualTo("shop");

        assertThat(clients.latest(400)).containsOnly("one", "two", "three");
        assertThat(sidecar.events())
                .extracting(event -> event.path("event").asText())
                .doesNotContain("backend_down", "backend_ejected", "site_failing");
    }
}
