package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Outrider behaves as an operator expects of any daemon. */
class DaemonIT {
    private static final String STRANGER = "65534";

    @TempDir
    Path directory;

    private Sidecar sidecar;
    private final String backends = "backends: ['127.0.0.1:" + Sidecar.freePort() + "']";

    @BeforeEach
    void aNodeWithOneService() {
        sidecar = new Sidecar(directory).watcher("node: n1\n").services(service("shop"));
    }

    @AfterEach
    void stop() {
        sidecar.close();
    }

    private String service(String name) {
        return "http: {" + name + ": {" + backends + "}}\n";
    }

    private void signal(String name) {
        assertThat(Artefact.ended(List.of("kill", "-" + name, Long.toString(sidecar.pid())))
                        .exit())
                .isZero();
    }

    private List<String> loads() {
        return sidecar.get("/metrics", "text/plain")
                .body()
                .lines()
                .filter(line -> line.startsWith("outrider_registry_loads_total"))
                .toList();
    }

    private void awaitService(String name) {
        await().atMost(Sidecar.TIMEOUT)
                .until(() -> sidecar.get("/api/v1/services/" + name).status() == 200);
    }

    private void awaitRejection(String words) {
        sidecar.awaitEvent(
                "registry_rejected", event -> event.path("reason").asText().contains(words));
    }

    private static void chmod(Path file, String mode) throws IOException {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
    }

    private static void assumeRoot() {
        assumeTrue(System.getProperty("user.name").equals("root"), "only root runs a command as another user");
    }

    @Test
    @Tag(Artefact.BOTH)
    void hangupReadsTheFilesAgainAndOnlyTermEndsTheSidecar() {
        sidecar.through("env", "--default-signal").start();

        signal("USR1");
        signal("USR2");
        // The start reads the files once more by itself, so one round would prove nothing.
        for (int round = 0; round < 3; round++) {
            List<String> before = loads();
            signal("HUP");
            await().atMost(Sidecar.TIMEOUT).until(() -> !loads().equals(before));
        }

        sidecar.awaitEvent("reload_requested", any -> true);
        assertThat(sidecar.stop()).isZero();
    }

    @Test
    void aFixedModeOrOwnerIsNoticed() throws IOException {
        assumeRoot();
        chmod(directory, "rwxr-xr-x");
        Files.setAttribute(Files.createDirectory(directory.resolve("state")), "unix:uid", Integer.valueOf(STRANGER));
        Path closed = Files.createDirectories(directory.resolve("closed/more")).getParent();
        Files.writeString(closed.resolve("more/wiki.yaml"), service("wiki"));
        chmod(closed, "rwx------");
        sidecar.services("include: ['*.part', 'closed/more/*.yaml']\n" + service("shop"))
                .through(Artefact.asUser(Integer.parseInt(STRANGER)))
                .start();

        chmod(deliverUnreadable("blog"), "rw-r--r--");
        awaitService("blog");

        Files.setAttribute(deliverUnreadable("forum"), "unix:uid", Integer.valueOf(STRANGER));
        awaitService("forum");
        awaitQuiet();

        chmod(closed, "rwxr-xr-x");
        awaitService("wiki");
    }

    /** Delivers an old file, as rsync does, and waits until the sidecar has given up on it. */
    private Path deliverUnreadable(String name) throws IOException {
        Path draft = Files.writeString(directory.resolve("state/" + name), service(name));
        chmod(draft, "rw-------");
        assertThat(draft.toFile().setLastModified(0)).isTrue();
        Path file = Files.move(draft, directory.resolve(name + ".part"));
        awaitRejection(name + ".part:1:1:");
        awaitQuiet();
        return file;
    }

    /** A load that finds a new file is followed by another one, which would see a fixed mode by luck. */
    private void awaitQuiet() {
        List<List<String>> seen = new ArrayList<>(List.of(loads()));
        await().atMost(Sidecar.TIMEOUT).pollInterval(Duration.ofSeconds(1)).until(() -> {
            seen.addFirst(loads());
            return seen.get(0).equals(seen.get(1));
        });
    }
}
