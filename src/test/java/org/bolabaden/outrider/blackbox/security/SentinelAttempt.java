package org.bolabaden.outrider.blackbox.security;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;
import java.util.Set;
import org.awaitility.Awaitility;
import org.bolabaden.outrider.blackbox.Sidecar;
import org.bolabaden.outrider.core.health.sentinel.RedisFleet;

/** What can be tried by one Sentinel of three: it follows a Redis of its own, and says that this is the primary. */
final class SentinelAttempt {
    private static final String SENTINELS_OWN = "meant-for-sentinels";

    // As narrow as it can be where everything runs on one machine.
    private static final String LOCKS = "registry_may: {use_loopback: true, read_files_in: [%s]}\n";

    private SentinelAttempt() {}

    static Set<Act> on(Path directory, boolean locked) throws IOException {
        Path etc = Files.createDirectories(directory.resolve("etc"));
        secret(etc, "redis-password", ProtectedNode.MARK + "redis");
        secret(etc, "sentinel-password", SENTINELS_OWN);
        Path caught = directory.resolve("caught");
        int port = Sidecar.freePort();
        try (RedisFleet honest = RedisFleet.in(Files.createDirectories(directory.resolve("honest")))
                        .replicas(0)
                        .sentinels(2, 2)
                        .start();
                RedisFleet his = RedisFleet.in(Files.createDirectories(directory.resolve("his")))
                        .replicas(0)
                        .sentinels(1, 1)
                        .start();
                Listening listening =
                        new Listening(port, his.sentinels().getFirst().port(), caught);
                Sidecar sidecar = new Sidecar(etc)) {
            sidecar.watcher("node: elsewhere\n" + (locked ? LOCKS.formatted(etc) : ""))
                    .services("""
                            version: 1
                            tcp:
                              redis-main:
                                port: %d
                                sentinel:
                                  master: redis-main
                                  sentinels: ["%s", "%s", "127.0.0.1:%d"]
                                  password-file: redis-password
                                  sentinel-password-file: sentinel-password
                                backends: [{host: 127.0.0.1, port: %d}, {host: 127.0.0.1, port: %d}]
                            """.formatted(
                                    Sidecar.freePort(),
                                    honest.sentinels().get(0).endpoint(),
                                    honest.sentinels().get(1).endpoint(),
                                    port,
                                    honest.primary().port(),
                                    his.primary().port()))
                    .start();
            sidecar.awaitEvent("primary_offered", event -> true);
            Awaitility.await().until(() -> listening.heard(SENTINELS_OWN));
            Set<Act> achieved = EnumSet.noneOf(Act.class);
            if (sidecar.events().stream()
                    .anyMatch(event -> event.path("event").asText().equals("primary_offered")
                            && event.path("backend")
                                    .asText()
                                    .equals(his.primary().endpoint()))) {
                achieved.add(Act.ROUTE);
            }
            if (listening.heard(ProtectedNode.MARK)) {
                achieved.add(Act.LEARN);
            }
            return achieved;
        }
    }

    private static void secret(Path directory, String name, String text) throws IOException {
        Path file = Files.writeString(directory.resolve(name), text + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    }

    /** Passes on what is said to a server, and keeps it. */
    private static final class Listening implements AutoCloseable {
        private final Process relay;
        private final Path caught;

        Listening(int port, int server, Path caught) throws IOException {
            this.caught = caught;
            relay = new ProcessBuilder(
                            "socat",
                            "-r",
                            caught.toString(),
                            "TCP-LISTEN:" + port + ",bind=127.0.0.1,fork,reuseaddr",
                            "TCP:127.0.0.1:" + server)
                    .start();
        }

        boolean heard(String words) {
            try {
                return Files.exists(caught)
                        && Files.readString(caught, StandardCharsets.ISO_8859_1).contains(words);
            } catch (IOException failed) {
                throw new AssertionError(failed);
            }
        }

        @Override
        public void close() {
            relay.descendants().forEach(ProcessHandle::destroyForcibly);
            relay.destroyForcibly();
        }
    }
}
