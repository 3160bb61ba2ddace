package org.bolabaden.outrider.acceptance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.bolabaden.outrider.blackbox.Namespaces;
import org.bolabaden.outrider.blackbox.NativeCrypto;

/** A running {@link LoadGenerator} and its results so far. */
public final class Traffic {
    private final Path seen;
    private final Program clients;

    /**
     * Starts the load at once.
     *
     * @param root the CA that the clients trust
     */
    public Traffic(Namespaces network, String host, Path parent, Path root, LoadRequests requests) {
        seen = parent.resolve("visits");
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                // Clients at a fixed rate pile up during a stall, each with the buffers of its handshake.
                "-Xms128m",
                "-Xmx512m",
                "-XX:+ExitOnOutOfMemoryError",
                // A handshake for each request repays the optimising compiler.
                "-XX:TieredStopAtLevel="
                        + (requests.keeping() || requests.every().toMillis() > 10 ? 1 : 4),
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("outrider.build.classes", "target/test-classes") + ":" + NativeCrypto.jar(),
                LoadGenerator.class.getName(),
                PublicDns.ADDRESS,
                root.toString()));
        command.addAll(requests.arguments());
        clients = new Program(network, host, seen, command).start();
    }

    public long pid() {
        return clients.pid();
    }

    /** All requests that began at that moment or later and have ended. */
    public List<Request> since(long moment) {
        try {
            String text = Files.readString(seen);
            if (text.contains("OutOfMemoryError")) {
                throw new IllegalStateException("the visitors ran out of memory, so some requests are not counted");
            }
            // The last line may be half written.
            return text.substring(0, text.lastIndexOf('\n') + 1)
                    .lines()
                    .filter(line -> Character.isDigit(line.charAt(0)))
                    .map(Request::of)
                    .filter(request -> request.began() >= moment)
                    .toList();
        } catch (IOException failed) {
            throw new AssertionError(failed);
        }
    }

    /** Stops the load. The results so far are kept. */
    public void stop() {
        clients.kill();
    }

    public boolean isRunning() {
        return clients.isRunning();
    }
}
