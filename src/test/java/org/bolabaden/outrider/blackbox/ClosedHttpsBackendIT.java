package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Maintenance mode for a container that speaks HTTPS, where Traefik sends all clients over one HTTP/2 connection. */
@GuardsOrWrites
@Tag("long")
class ClosedHttpsBackendIT {
    private static final String HOST = "office.example.org";

    @TempDir
    Path directory;

    @Test
    void theWaitLastsWhileASilentStreamSharesItsConnectionWithLaterRequests() throws IOException, InterruptedException {
        Pki pki = new Pki(directory.resolve("authority"));
        try (SiteBackends backends = new SiteBackends();
                LabelledNode node = new LabelledNode("node1", directory, pki)) {
            int port = backends.start("office", pki.issue("office"));
            node.labelHttps("office", "Host(`" + HOST + "`)", "127.0.0.1:" + port);
            node.join(List.of(node));
            node.sidecar().awaitAnswer();
            node.awaitHealthy(HOST, 1);
            Path events = directory.resolve("events");
            CompletableFuture<String> stream = CompletableFuture.supplyAsync(
                    () -> node.request(HOST, "/events", "-m", "120", "-N", "-o", events.toString()),
                    Thread::startVirtualThread);
            await().atMost(Sidecar.TIMEOUT).until(() -> Files.exists(events));
            await().pollDelay(Duration.ofSeconds(2))
                    .atMost(Sidecar.TIMEOUT)
                    .until(() -> node.request(HOST, "/version"), "h2"::equals);

            Artefact.Ended open = drain(node, "10s");

            assertThat(node.request(HOST, "/")).isEqualTo("503");
            assertThat(stream).isNotDone();
            assertThat(open.exit()).as(open.out()).isOne();

            backends.stop("office");
            Artefact.Ended stopped = drain(node, "60s");
            assertThat(stopped.exit()).as(stopped.out()).isZero();
        }
    }

    private static Artefact.Ended drain(LabelledNode node, String timeout) throws IOException, InterruptedException {
        return Artefact.runIn(node.sidecar().directory(), "drain", HOST, "--force", "--wait", "--timeout", timeout);
    }
}
