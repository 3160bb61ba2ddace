package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** More backends are silent than Outrider may have open files, and their checks wait for a minute. */
@Tag("long")
class FewDescriptorsIT {
    private static final int LIMIT = 700;

    @Test
    void silentBackendsLeaveDescriptorsForOtherChecksAndForTheApi(@TempDir Path directory) throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Nginx shop = new Nginx("shop", directory).start();
                Sidecar sidecar = new Sidecar(directory)) {
            String services = "version: 1\nhttp:\n  shop.example.org: {backends: [\"" + shop.endpoint() + "\"]}\n";
            sidecar.watcher("node: n1\n")
                    .services(services)
                    .through("prlimit", "--nofile=" + LIMIT)
                    .start();
            sidecar.awaitStatus(shop.endpoint(), "up");
            sidecar.services(services
                    + IntStream.range(0, LIMIT)
                            .mapToObj(i -> "  s%d.example.org: {check: {timeout: 60s}, backends: [\"127.0.0.1:%d\"]}%n"
                                    .formatted(i, silent.getLocalPort()))
                            .collect(Collectors.joining()));
            sidecar.awaitEvent("probe_limited", event -> true);

            shop.kill();

            sidecar.awaitEvent(
                    "backend_down", event -> event.path("service").asText().equals("shop.example.org"));
            assertThat(sidecar.events())
                    .as("no silent backend's check has ended and made room")
                    .filteredOn(event -> event.path("event").asText().equals("backend_down"))
                    .hasSize(1);
            assertThat(Artefact.runIn(directory, "status").out()).contains("shop.example.org");
            assertThat(sidecar.events()).noneMatch(event -> event.toString().contains("Too many open files"));
        }
    }
}
