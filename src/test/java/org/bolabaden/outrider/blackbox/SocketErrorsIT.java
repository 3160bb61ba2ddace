package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * A socket by which Outrider cannot manage HAProxy is called what it is, and the line that the cause prints fixes it.
 */
@Execution(ExecutionMode.CONCURRENT)
class SocketErrorsIT {
    private static final int IMAGE_USER = 65532;
    private static final int NOBODY = 65534;

    @TempDir
    Path directory;

    private final int port = Sidecar.freePort();
    private Path socket;
    private Edge edge;
    private Nginx shop;
    private Sidecar sidecar;

    @AfterEach
    void stop() {
        if (sidecar != null) {
            sidecar.close();
            edge.close();
            shop.close();
        }
    }

    @Test
    void aMissingSocketAndALowLevelAreNamedBeforeAnyCommandIsNeeded() throws Exception {
        aShop(HaproxyVersion.V3_2);
        assertThat(lint()).as("the socket may be on another machine").doesNotContain("level admin");
        restartWith("stats socket " + socket + " level user");
        assertThat(lint()).contains("level admin");
        restartWith("");
        Files.deleteIfExists(socket);
        sidecar.start();
        writeTheLineOf(awaitRemedy("exist"));

        for (String level : new String[] {"operator", "user"}) {
            restartWith("stats socket " + socket + " mode 600 level " + level);
            String next = awaitRemedy("level " + level);
            assertThat(next).contains("mode 600");
            await().atMost(Sidecar.TIMEOUT).untilAsserted(() -> {
                JsonNode status = sidecar.get("/api/v1/status").json();
                assertThat(status.at("/unverified/0").asText()).isEqualTo("shop");
                assertThat(status.at("/haproxy/steered")).isEmpty();
            });
            assertThat(Artefact.runIn(directory, "drain", "shop").exit()).isEqualTo(2);
            writeTheLineOf(next);
        }

        // As systemd stops it.
        edge.close();
        Files.deleteIfExists(socket);
        Files.delete(socket.getParent());
        sidecar.awaitCause("proxy");
    }

    @Test
    void aSocketThatIsClosedToTheUserOfTheImageIsNoDeadHaproxy() throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root runs Outrider as another user");
        aShop(HaproxyVersion.V2_6);
        restartWith("stats socket " + socket + " mode 660 gid 99 level admin");
        Files.setPosixFilePermissions(socket.getParent(), PosixFilePermissions.fromString("rwx------"));
        Files.setAttribute(directory, "unix:uid", IMAGE_USER);
        sidecar.through(Artefact.asUser(IMAGE_USER)).start();

        assertThat(awaitRemedy("permission")).contains("'chmod a+x " + socket.getParent() + "'");
        Files.setPosixFilePermissions(socket.getParent(), PosixFilePermissions.fromString("rwx--x--x"));
        assertThat(awaitRemedy("group 99, mode 660"))
                .contains("group_add: [\"99\"]")
                .doesNotContain("stats socket");

        restartWith("stats socket " + socket + " level admin");
        String next = awaitRemedy("owner 0, group 0");
        Artefact.Ended status = Artefact.runIn(directory, "status");
        assertThat(status.exit()).isOne();
        assertThat(status.out()).contains(next);
        assertThat(lint()).as("the socket is open to root, who asks").contains(next);
        writeTheLineOf(next);
    }

    @Test
    @Tag("long")
    void theRemedyDoesNotOpenTheSocketToAllProgramsOfNogroup() throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root runs Outrider as another user");
        aShop(HaproxyVersion.V2_6);
        restartWith("stats socket " + socket + " level admin");
        Files.setAttribute(directory, "unix:uid", NOBODY);
        sidecar.through(Artefact.asUser(NOBODY)).start();

        assertThat(awaitRemedy("owner 0, group 0"))
                .contains("a user of its own", "mode 660 group outrider level admin")
                .doesNotContain("gid " + NOBODY);
    }

    private String lint() {
        Artefact.Ended ended = Artefact.runIn(directory, "lint");
        assertThat(ended.exit()).as(ended.err()).isZero();
        return ended.err();
    }

    private void aShop(HaproxyVersion version) throws IOException {
        socket = Files.createDirectory(directory.resolve("run")).resolve("s");
        shop = new Nginx("shop", directory, "127.0.0.11", Sidecar.freePort()).start();
        edge = new Edge(version, directory.resolve("haproxy.cfg"));
        sidecar = new Sidecar(directory)
                .watcher("node: node1%nhealth_checks: {timeout: 5s}%nhaproxy: {socket: %s}%n".formatted(socket))
                .services("http: {shop: {backends: ['127.0.0.11:%d']}}%n".formatted(shop.port()));
        configure("");
        edge.start();
    }

    /** The first socket is the test's own. */
    private void configure(String line) {
        sidecar.write("haproxy.cfg", """
                global
                  stats socket %s level admin
                  %s
                listen shop
                  mode http
                  bind 127.0.0.1:%d
                  server one 127.0.0.11:%d
                """.formatted(edge.socket(), line, port, shop.port()));
    }

    private void restartWith(String line) {
        edge.close();
        configure(line);
        edge.start();
    }

    private void reloadWith(String line) throws Exception {
        edge.awaitMaster();
        configure(line);
        assertThat(new ProcessBuilder("sh", "-c", "kill -USR2 " + edge.master())
                        .start()
                        .waitFor())
                .isZero();
    }

    private void writeTheLineOf(String remedy) throws Exception {
        String line = remedy.split("'", -1)[1];
        if (remedy.contains("and reload HAProxy")) {
            reloadWith(line);
        } else {
            restartWith(line);
        }
        sidecar.awaitCondition("well");
    }

    /** Waits until the socket is the only cause, with that in its reason, and returns the remedy. */
    private String awaitRemedy(String why) {
        JsonNode overview = await().atMost(Sidecar.TIMEOUT)
                .until(
                        this::overview,
                        now -> now.path("causes").size() == 1
                                && now.at("/causes/0/why").asText().contains(why));
        assertThat(overview.at("/causes/0/kind").asText()).isEqualTo("socket");
        assertThat(overview.path("condition").asText()).isEqualTo("trouble");
        assertThat(new Client(port).answerers(2)).containsExactly("shop");
        return overview.at("/causes/0/next").asText();
    }

    private JsonNode overview() {
        return sidecar.get("/api/v1/overview").json();
    }
}
