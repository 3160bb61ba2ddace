package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Settings under which Outrider runs and does not do what its user thinks. {@code lint} or {@code status} says so. */
class NodeErrorsIT {
    @TempDir
    Path directory;

    @Test
    void aCopiedWatcherFileIsNotBlamedOnAStoppedOutrider() throws IOException {
        try (Sidecar one = new Sidecar(Files.createDirectory(directory.resolve("one")));
                Sidecar copy = new Sidecar(Files.createDirectory(directory.resolve("two")))) {
            copy.services("version: 1\n").watcher("node: one\n").launch();
            one.services("version: 1\n")
                    .watcher("node: one%npeers: {interval: 500ms, list: [{node: two, url: \"http://127.0.0.1:%d\"}]}%n"
                            .formatted(copy.port()))
                    .start();

            await().atMost(Sidecar.TIMEOUT)
                    .untilAsserted(() -> assertThat(
                                    one.awaitCause("sidecar").path("next").asText())
                            .contains("'node:'"));
        }
    }

    @Test
    void portsThatHaproxyCannotHaveAreCauses() throws IOException {
        try (ServerSocket other = new ServerSocket(0);
                Sidecar node = new Sidecar(directory)) {
            node.services("""
                            version: 1
                            nodes: {n1: {address: 127.0.0.1}}
                            tcp:
                              redis:
                                port: %1$d
                                sentinel: {master: redis, sentinels: ["127.0.0.1:%3$d"]}
                                backends: ["n1:%1$d"]
                              db: {port: %2$d, backends: ["127.0.0.12:%3$d"]}
                            """.formatted(Sidecar.freePort(), other.getLocalPort(), Sidecar.freePort()))
                    .watcher(
                            "node: n1%nhaproxy: {socket: %1$s/admin.sock}%ntemplates: [{input: \"builtin:haproxy-tcp\", output: %1$s/tcp.cfg}]%n"
                                    .formatted(directory))
                    .start();

            assertThat(node.awaitCause("own_port").path("subject").asText()).contains("redis");
            assertThat(node.awaitCause("held_port").toString()).contains("db", Integer.toString(other.getLocalPort()));
        }
    }
}
