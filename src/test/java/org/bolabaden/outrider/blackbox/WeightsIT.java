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
import org.bolabaden.outrider.apply.haproxy.HaproxyVersion;
import org.bolabaden.outrider.endtoend.rig.QueuedApplication;
import org.bolabaden.outrider.endtoend.rig.Regulars;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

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

    private List<QueuedApplication> start(HaproxyVersion version, int workers, int millis) throws IOException {
        List<QueuedApplication> all = Stream.of("one", "two", "three")
                .map(name -> new QueuedApplication(name, workers, Duration.ofMillis(millis)))
                .toList();
        pool = new WrittenPool(version, "roundrobin", all);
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

    private String command(String... words) {
        return Artefact.run(Stream.concat(Stream.of(words), Stream.of("--config", directory.toString()))
                        .toArray(String[]::new))
                .out();
    }

    @ParameterizedTest
    @EnumSource(names = {"V2_6", "V3_4"})
    void aSlowServerIsSparedWithItsRealWeightAndTimesToldUntilItRecovers(HaproxyVersion version) throws IOException {
        QueuedApplication slow = start(version, 20, 100).getFirst();
        Sidecar sidecar = pool.manage(directory, "elsewhere", "timeout: 5s");
        Regulars clients = clients(5, "/");
        slow.takes(Duration.ofMillis(800));

        eventually(
                () -> assertThat(clients.latest(60)).filteredOn("one"::equals).hasSizeBetween(1, 8));

        sidecar.awaitEvent(
                "weight_changed",
                event -> event.path("backend").asText().equals(pool.first())
                        && event.path("from").asInt() == 1);
        eventually(() -> assertThat(command("explain", "shop"))
                .containsPattern(
                        "weight +" + pool.weights().getFirst() + " .*slow: [789]\\d\\d ms, the others (9|1\\d)\\d ms"));
        slow.takes(Duration.ofMillis(100));
        eventually(() -> assertThat(pool.weights()).containsOnly(1));
        eventually(() -> assertThat(sidecar.get("/metrics", "text/plain").body().lines())
                .filteredOn(line -> line.startsWith("outrider_backend_weight"))
                .hasSize(3)
                .allMatch(line -> line.endsWith(" 1.0")));
    }

    @Test
    void anOverloadedPoolStaysWholeAndIsCalledOverloaded() throws IOException {
        start(HaproxyVersion.V2_6, 2, 200);
        Sidecar sidecar = pool.manage(directory, "elsewhere", "");
        Regulars clients = clients(45, "/");

        eventually(() -> assertThat(command("status")).contains("shop is overloaded"));

        assertThat(clients.latest(400)).containsOnly("one", "two", "three");
        assertThat(sidecar.events())
                .extracting(event -> event.path("event").asText())
                .doesNotContain("backend_down", "backend_ejected", "site_failing");
    }

    @Test
    void aServerThatSuddenlyAnswersAtOnceGainsNoClients() throws IOException {
        QueuedApplication broken = start(HaproxyVersion.V2_6, 20, 300).getFirst();
        pool.manage(directory, "elsewhere", "timeout: 5s");
        Regulars clients = clients(9, "/");
        clients.latest(90);

        broken.takes(Duration.ZERO);
        clients.latest(clients.all().size() + 450);

        assertThat(clients.latest(90)).filteredOn("one"::equals).hasSizeLessThan(40);
    }

    @Test
    void longPollsMoveNoWeight() throws IOException {
        start(HaproxyVersion.V2_6, 20, 200);
        Sidecar sidecar = pool.manage(directory, "elsewhere", "timeout: 5s");
        Regulars clients = clients(6, "/");

        clients(7, "/poll").latest(7);
        clients.latest(clients.all().size() + 60);

        assertThat(sidecar.events())
                .extracting(event -> event.path("event").asText())
                .doesNotContain("weight_changed");
    }

    @Test
    void aLocalServerIsPreferredUntilItCannotKeepUp() throws IOException {
        start(HaproxyVersion.V2_6, 2, 100);
        pool.manage(directory, "127.0.0.11", "");
        eventually(() -> assertThat(pool.weights()).containsExactly(100, 1, 1));
        clients(1, "/").latest(40);

        Regulars peak = clients(16, "/");

        eventually(() -> assertThat(peak.latest(60)).filteredOn("one"::equals).hasSizeBetween(10, 30));
        eventually(() -> assertThat(command("explain", "shop")).contains("the local backend could not keep up"));
    }

    @Test
    void thePreferenceEndsWithOutriderAndOneKeySwitchesItOff() throws IOException {
        start(HaproxyVersion.V2_6, 2, 0);
        Sidecar sidecar = pool.manage(directory, "127.0.0.11", "");
        eventually(() -> assertThat(pool.weights()).containsExactly(100, 1, 1));

        sidecar.stop();
        assertThat(pool.weights()).containsOnly(1);

        pool.manage(directory, "127.0.0.11", "local_first: off");
        eventually(() -> assertThat(command("explain", "shop")).contains("local_first is off"));
        assertThat(pool.weights()).containsOnly(1);
    }
}
