package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Edits the files of a running sidecar, and takes its disk, ports and descriptors away and back. After each round its
 * status and its files must be those of a sidecar that starts with the same files.
 */
@Tag("long")
class FreshStartIT {
    private static final long SEED = Long.getLong("outrider.fresh.seed", 1);
    private static final int ROUNDS = Integer.getInteger("outrider.fresh.rounds", 8);
    private static final boolean NATIVE =
            System.getProperty("outrider.artefact", "jvm").equals("native");

    @TempDir
    Path directory;

    @AutoClose
    private Sidecar sidecar;

    @AutoClose
    private Nginx one;

    @AutoClose
    private Nginx two;

    private final Random random = new Random(SEED);
    private final int pagePort = Sidecar.freePort();
    private final int deadPort = Sidecar.freePort();

    private enum Loss {
        NOTHING,
        STATE,
        OUTPUTS,
        PORT,
        DESCRIPTORS
    }

    @Test
    void aSidecarThatHasLivedEqualsOneThatStarts() throws Exception {
        one = new Nginx("one", directory, "127.0.0.11", Sidecar.freePort()).start();
        two = new Nginx("two", directory, "127.0.0.12", Sidecar.freePort()).start();
        Files.createDirectory(directory.resolve("out"));
        sidecar = new Sidecar(directory).provoking("Too many open files");
        edit();
        sidecar.start();
        for (int round = 0; round < ROUNDS; round++) {
            Loss loss = Loss.values()[(round + (int) SEED) % Loss.values().length];
            try (AutoCloseable _ = take(loss)) {
                edit();
                edit();
            }
            String lived = settled();
            sidecar.stop();
            sidecar.start();
            await("seed %d, round %d without %s".formatted(SEED, round, loss))
                    .atMost(Sidecar.TIMEOUT)
                    .untilAsserted(() -> assertThat(look()).isEqualTo(lived));
        }
    }

    private void edit() {
        String sites = IntStream.rangeClosed(0, random.nextInt(3))
                .mapToObj(site -> "  site%d.example.org: {backends: ['%s'%s]}%n"
                        .formatted(site, one.endpoint(), maybe(", '" + two.endpoint() + "'")))
                .collect(Collectors.joining());
        sidecar.watcher("node: alder\nhealth_checks: {interval: 300ms}\n"
                + maybe(
                        "dns: {provider: rfc2136, server: '127.0.0.1:%d', zone: example.org, names: [example.org], address: 192.0.2.1}%n"
                                .formatted(deadPort))
                + maybe("status_page: {listen: '127.0.0.1:%d', services: [site0.example.org]}%n".formatted(pagePort))
                + "templates: [{input: 'builtin:haproxy-http', output: %s}]%n".formatted(output()));
        sidecar.services("version: 1\nallow_shrink: true\nhttp:\n" + sites);
        if (sidecar.isRunning()) {
            LockSupport.parkNanos(Duration.ofMillis(random.nextInt(1_500)).toNanos());
        }
    }

    private String maybe(String text) {
        return random.nextBoolean() ? text : "";
    }

    private Path output() {
        return directory.resolve("out/haproxy.cfg");
    }

    private AutoCloseable take(Loss loss) throws Exception {
        return switch (loss) {
            case NOTHING -> () -> {};
            case STATE -> block(directory.resolve("state"));
            case OUTPUTS -> block(directory.resolve("out"));
            case PORT -> {
                sidecar.stop();
                ServerSocket taken = new ServerSocket(pagePort, 1, InetAddress.getLoopbackAddress());
                sidecar.start();
                yield taken;
            }
            // Quarkus' class loader does not survive it on the JVM.
            case DESCRIPTORS -> {
                limit(NATIVE ? 1 : 4_096);
                yield () -> limit(4_096);
            }
        };
    }

    /** A file in the place of a directory stops root too. */
    private static AutoCloseable block(Path folder) throws IOException {
        Path aside = Files.move(folder, Path.of(folder + ".aside"));
        Files.createFile(folder);
        return () -> {
            Files.delete(folder);
            Files.move(aside, folder);
        };
    }

    private void limit(int descriptors) throws Exception {
        assertThat(new ProcessBuilder("prlimit", "--pid", Long.toString(sidecar.pid()), "--nofile=" + descriptors + ":")
                        .start()
                        .waitFor())
                .isZero();
    }

    /** Waits until nothing has changed for longer than the slowest retry takes. */
    private String settled() {
        AtomicReference<String> last = new AtomicReference<>();
        await().atMost(Sidecar.TIMEOUT)
                .pollInterval(Duration.ofSeconds(1))
                .during(Duration.ofSeconds(11))
                .ignoreExceptions()
                .until(this::look, now -> now.equals(last.getAndSet(now)));
        return last.get();
    }

    private String look() throws IOException {
        JsonNode overview = sidecar.get("/api/v1/overview").json();
        return String.join(
                "\n",
                overview.path("headline").asText(),
                overview.findValuesAsText("title").stream().sorted().toList().toString(),
                sidecar.get("/api/v1/backends")
                        .json()
                        .findValuesAsText("status")
                        .toString(),
                "status page: " + isListening(),
                Files.readString(output()));
    }

    private boolean isListening() {
        try (Socket _ = new Socket(InetAddress.getLoopbackAddress(), pagePort)) {
            return true;
        } catch (IOException refused) {
            return false;
        }
    }
}
