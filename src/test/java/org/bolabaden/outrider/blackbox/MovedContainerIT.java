package org.bolabaden.outrider.blackbox;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A container is made anew and has another address; its name follows at once, and so does its backend. Takes root. */
@Tag("long")
class MovedContainerIT {
    // The JDK remembers a name for 30 s, and the native executable did so whatever we had set.
    private static final Duration BEFORE_THE_JDK_FORGETS = Duration.ofSeconds(20);

    @TempDir
    Path directory;

    private Nginx container;
    private Sidecar sidecar;

    @AfterEach
    void stopAll() {
        sidecar.close();
        container.close();
    }

    @Test
    void aContainerThatMovesIsFoundAtItsNewAddress() throws IOException {
        container = new Nginx("site", directory, "127.0.78.1", Sidecar.freePort()).start();
        called("127.0.78.1");
        sidecar = new Sidecar(directory)
                .watcher("node: elsewhere\n")
                .services("version: 1\nhttp: {site.test: {backends: [{host: site-app, port: %d}]}}\n"
                        .formatted(container.port()));
        sidecar.through(
                "unshare",
                "-m",
                "sh",
                "-c",
                "mount --bind " + directory.resolve("hosts") + " /etc/hosts && exec \"$@\"",
                "sh");
        sidecar.start();
        await().atMost(Sidecar.TIMEOUT).until(() -> isServedAt("127.0.78.1"));

        container.kill();
        called("127.0.78.2");
        container = new Nginx("site", directory, "127.0.78.2", container.port()).start();

        await().atMost(BEFORE_THE_JDK_FORGETS).until(() -> isServedAt("127.0.78.2"));
    }

    /** In place, as Docker and people write it: the file that is mounted stays the same one. */
    private void called(String address) throws IOException {
        Files.writeString(directory.resolve("hosts"), "127.0.0.1 localhost\n" + address + " site-app\n");
    }

    private boolean isServedAt(String address) {
        return sidecar.get("/api/v1/backends")
                        .json()
                        .findValuesAsText("address")
                        .contains(address)
                && sidecar.get("/api/v1/backends")
                        .json()
                        .findValuesAsText("status")
                        .contains("up");
    }
}
