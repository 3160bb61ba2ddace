package org.bolabaden.outrider.cli.importing;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.support.process.FreePorts;

/** A HAProxy that runs a whole file as it is, with one thread. */
final class PlainHaproxy implements AutoCloseable {
    private final Process process;

    PlainHaproxy(Path directory, String text) throws IOException {
        // HAProxy binds its listeners in the order of the file, so this one is the last.
        int last = FreePorts.next();
        Path file = Files.writeString(directory.resolve("haproxy.cfg"), text + """

                global
                  nbthread 1
                  maxconn 500
                defaults
                  timeout client 1s
                frontend started
                  bind 127.0.0.1:%d
                """.formatted(last));
        Path log = directory.resolve("haproxy.log");
        process = new ProcessBuilder(HaproxyVersion.V2_6.program().toString(), "-db", "-f", file.toString())
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        await().atMost(Duration.ofSeconds(60))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> !process.isAlive() || accepts(last));
        if (!process.isAlive()) {
            throw new IOException("HAProxy did not start: " + Files.readString(log) + text);
        }
    }

    private static boolean accepts(int port) {
        try (Socket socket = new Socket("127.0.0.1", port)) {
            return socket.isConnected();
        } catch (IOException notYet) {
            return false;
        }
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
