package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.bolabaden.outrider.blackbox.Sidecar.TIMEOUT;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands reach the sidecar over its own socket, and never send the token to an untrusted listener. */
class CommandSocketIT {
    /**
     * Takes connections, answers nothing but an empty object, and prints what it hears; Python, as anybody may run it.
     */
    private static final String LISTENER = """
            import socket, sys
            server = socket.create_server(("127.0.0.1", int(sys.argv[1])))
            while True:
                caller, _ = server.accept()
                caller.settimeout(0.3)
                try:
                    print(caller.recv(8192).decode("latin-1"), flush=True)
                    caller.sendall(b"HTTP/1.1 200 OK\\r\\nContent-Length: 2\\r\\n\\r\\n{}")
                except OSError:
                    pass
                caller.close()
            """;

    private static final String TOKEN = "correct-horse-battery";
    /** The uid of Debian's user {@code nobody}; any user other than ours would do. */
    private static final String STRANGER = "65534";

    @TempDir
    Path directory;

    private Sidecar sidecar;
    private Path socket;

    @BeforeEach
    void aNodeWithAToken() throws IOException {
        // Others may look for what is theirs.
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.writeString(directory.resolve("token"), TOKEN);
        Files.setPosixFilePermissions(directory.resolve("token"), PosixFilePermissions.fromString("rw-r-----"));
        socket = directory.resolve("state/api.sock");
        sidecar = new Sidecar(directory);
        watcher("");
        sidecar.services("""
                version: 1
                tcp:
                  db: {port: 5432, backends: [{host: 127.0.0.1, port: 1}, {host: 127.0.0.1, port: 2}]}
                """);
    }

    @AfterEach
    void stop() {
        sidecar.close();
    }

    private void watcher(String api) {
        sidecar.write("watcher.yaml", """
                        node: n1
                        state_dir: state
                        api: {listen: "127.0.0.1:%d", token_file: token%s}
                        """.formatted(sidecar.port(), api));
    }

    private Artefact.Ended run(String... words) {
        return Artefact.runIn(directory, words);
    }

    private Artefact.Ended runAsStranger(String... words) {
        assumeTrue(isRoot(), "only root runs a command as somebody else");
        return Artefact.through(List.of(Artefact.asUser(Integer.parseInt(STRANGER))), directory, words);
    }

    private static boolean isRoot() {
        return "root".equals(System.getProperty("user.name"));
    }

    @Test
    void itsUserAndGroupChangeThingsWithoutAToken() throws IOException {
        sidecar.start();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(socket)))
                .isEqualTo("rw-rw----");
        Files.delete(directory.resolve("token"));

        assertThat(run("drain", "db/127.0.0.1:1", "--force").exit()).isZero();
        assertThat(run("drains").out()).contains("127.0.0.1:1");
        assertThat(run("undrain", "db/127.0.0.1:1").exit()).isZero();
        assertThat(run("render").err()).isEmpty();
        assertThat(run("status", "--live").exit()).isZero();
        assertThat(run("events", "--json").out()).contains("drain_started", "drain_ended");
    }

    @Test
    void everyRouteIsReadOverIt() throws IOException {
        sidecar.start();

        for (String path : List.of(
                "/",
                "/metrics",
                "/health",
                "/openapi",
                "/api/v1/status",
                "/api/v1/services",
                "/api/v1/backends",
                "/api/v1/plan",
                "/api/v1/registry",
                "/api/v1/events",
                "/api/v1/peers",
                "/api/v1/drains",
                "/api/v1/local")) {
            assertThat(UnixHttp.get(socket, path)).as(path).startsWith("HTTP/1.1 200 ");
        }
    }

    @Test
    void whoFillsThePortKeepsTheOperatorNotOut() throws IOException {
        sidecar.start();
        List<Socket> flood = new ArrayList<>();
        try {
            for (int i = 0; i < 200; i++) {
                flood.add(new Socket(InetAddress.getLoopbackAddress(), sidecar.port()));
            }

            assertThat(run("status", "--live").exit()).isZero();
            assertThat(run("drain", "db/127.0.0.1:1", "--force").exit()).isZero();
        } finally {
            for (Socket one : flood) {
                one.close();
            }
        }
    }

    @Test
    void whoMayNotOpenItIsToldWhichGroupMay() {
        sidecar.start();

        Artefact.Ended refused = runAsStranger("drain", "db/127.0.0.1:1", "--force");

        assertThat(refused.exit()).isEqualTo(2);
        assertThat(refused.err()).contains("token", "group root", "adduser").hasLineCount(1);
        assertThat(sidecar.get("/api/v1/drains").json()).isEmpty();
        assertThat(runAsStranger("status", "--json").out()).contains("n1");
    }

    @Test
    void lintWarnsOfAnUnreadableSecretOnlyWhenItRunsAsTheSidecarsUser() throws IOException {
        Path state = Files.createDirectories(directory.resolve("state"));
        assertThat(runAsStranger("lint").err()).doesNotContain("chgrp");

        Files.setAttribute(state, "unix:uid", Integer.valueOf(STRANGER));
        assertThat(runAsStranger("lint").err()).contains("api.token_file", "chgrp");

        Files.setAttribute(directory.resolve("token"), "unix:gid", Integer.valueOf(STRANGER));
        assertThat(runAsStranger("lint").err()).doesNotContain("chgrp");
    }

    @Test
    void itIsReplacedAfterAKillAndTakenAwayAtAnOrderlyEnd() {
        sidecar.start();
        sidecar.kill();
        assertThat(socket).exists();

        sidecar.start();
        assertThat(run("undrain", "nobody").err()).contains("nobody");
        assertThat(sidecar.stop()).isZero();
        assertThat(directory.resolve("state"))
                .isDirectoryNotContaining(file -> file.getFileName().toString().startsWith("api.sock"));
    }

    @Test
    void oneOnWhichSomebodyElseAnswersIsLeftToHim() throws IOException {
        Path taken = directory.resolve("taken.sock");
        watcher(", socket: taken.sock");
        try (ServerSocketChannel other = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            other.bind(UnixDomainSocketAddress.of(taken));
            sidecar.start();

            assertThat(sidecar.awaitEvent("command_socket_failed", event -> true)
                            .path("reason")
                            .asText())
                    .contains("api.socket", taken.toString());
        }
    }

    @Test
    void itsPathMayBeLongerThanTheKernelTakes() throws IOException {
        Path deep = Files.createDirectories(directory.resolve("d".repeat(120)));
        watcher(", socket: " + deep + "/s");
        sidecar.start();
        Files.delete(directory.resolve("token"));

        assertThat(run("drain", "db/127.0.0.1:1", "--force").exit()).isZero();
        assertThat(sidecar.stop()).isZero();
        assertThat(deep).isEmptyDirectory();
    }

    @Test
    void withoutItCommandsSendTheTokenToTheSidecarsPort() {
        watcher(", socket: off");
        sidecar.start();

        assertThat(socket).doesNotExist();
        assertThat(run("drain", "db/127.0.0.1:1", "--force").exit()).isZero();
        assertThat(run("status", "--live").exit()).isZero();
    }

    @Test
    void whoListensOnThePortWhileTheSidecarIsDownGetsNoToken() throws Exception {
        assumeTrue(isRoot(), "only root runs a server as somebody else");
        Path heard = directory.resolve("heard");
        Process stranger = new ProcessBuilder(
                        "setpriv",
                        "--reuid",
                        STRANGER,
                        "--regid",
                        STRANGER,
                        "--clear-groups",
                        "/usr/bin/python3",
                        "-c",
                        LISTENER,
                        String.valueOf(sidecar.port()))
                .redirectErrorStream(true)
                .redirectOutput(heard.toFile())
                .start();
        try {
            await().atMost(TIMEOUT).ignoreExceptions().until(() -> {
                new Socket(InetAddress.getLoopbackAddress(), sidecar.port()).close();
                return true;
            });

            Artefact.Ended drained = run("drain", "db/127.0.0.1:1", "--force");
            Artefact.Ended rendered = run("render");

            assertThat(drained.exit()).isEqualTo(2);
            assertThat(drained.err()).contains(STRANGER).hasLineCount(1);
            assertThat(rendered.exit()).isEqualTo(2);
        } finally {
            stranger.destroy();
        }
        assertThat(heard).content().doesNotContain(TOKEN, "Authorization");
    }
}
