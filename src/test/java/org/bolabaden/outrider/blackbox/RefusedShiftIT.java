package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.bolabaden.outrider.apply.haproxy.HaproxyVersion;
import org.bolabaden.outrider.endtoend.rig.HttpMessage;
import org.bolabaden.outrider.endtoend.rig.QueuedApplication;
import org.bolabaden.outrider.endtoend.rig.Regulars;
import org.bolabaden.outrider.endtoend.rig.WebServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A slow server beside one with a concurrency limit, behind a real HAProxy. The control is the same pool without
 * Outrider.
 */
class RefusedShiftIT {
    private static final int CLIENTS = 12;

    /**
     * While the slow server has its share, most clients wait there. The other server refuses those beyond eight with
     * 429.
     */
    private static WrittenPool pool() throws IOException {
        Semaphore places = new Semaphore(8);
        QueuedApplication fast = new QueuedApplication("fast", CLIENTS, Duration.ofMillis(80));
        WebServer.Handler limited = (request, connection) -> {
            if (request.path().equals("/health")) {
                return fast.answer(request, connection);
            }
            if (!places.tryAcquire()) {
                return HttpMessage.answer(429, Map.of(), "");
            }
            HttpMessage response = fast.answer(request, connection);
            places.release();
            return response;
        };
        return new WrittenPool(
                HaproxyVersion.V2_6,
                "roundrobin",
                List.of(new QueuedApplication("slow", CLIENTS, Duration.ofMillis(500)), limited));
    }

    @Test
    void aSlowServerGetsItsLoadBackWhenTheOtherAnswersItWith429(@TempDir Path directory) throws IOException {
        try (WrittenPool managed = pool();
                WrittenPool control = pool()) {
            Sidecar sidecar = managed.manage(directory, "elsewhere", "timeout: 5s");
            try (Regulars clients = new Regulars(CLIENTS, () -> managed.request("/"));
                    Regulars controlClients = new Regulars(CLIENTS, () -> control.request("/"))) {
                await().atMost(Duration.ofMinutes(1))
                        .pollInterval(Duration.ofMillis(500))
                        .untilAsserted(() -> assertThat(
                                        sidecar.backend(managed.first()).toString())
                                .containsPattern("it keeps its load .* with 4xx or 5xx"));
                await().atMost(Sidecar.TIMEOUT).until(managed::weights, List.of(1, 1)::equals);
                int before = clients.all().size();

                List<String> afterwards =
                        clients.latest(before + 250).reversed().subList(0, 200);

                assertThat(refusals(afterwards)).isLessThanOrEqualTo(refusals(controlClients.latest(200)) + 20);
                assertThat(Artefact.run("explain", "shop", "--config", directory.toString())
                                .out())
                        .contains("it keeps its load");
            }
        }
    }

    private static long refusals(List<String> responses) {
        return responses.stream().filter("failed with 429"::equals).count();
    }
}
