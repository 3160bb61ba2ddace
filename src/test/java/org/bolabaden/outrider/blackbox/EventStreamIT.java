package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who follows the events, as the page and {@code events --follow} do. */
class EventStreamIT {

    private static String services(int count, int deadPort) {
        return IntStream.range(0, count)
                .mapToObj(i -> "  s%d: {port: %d, backends: [\"127.0.0.1:%d\"]}%n".formatted(i, 7000 + i, deadPort))
                .collect(Collectors.joining("", "version: 1\ntcp:\n", ""));
    }

    @Test
    void missesNoneOfABurst(@TempDir Path directory) throws Exception {
        int dead = Sidecar.freePort();
        try (Sidecar sidecar = new Sidecar(directory)
                        .watcher("node: n1\nhealth_checks: {interval: 500ms, timeout: 400ms}\n")
                        .services(services(1, dead))
                        .start();
                Socket reader = new Socket("127.0.0.1", sidecar.port())) {
            reader.setSoTimeout((int) Sidecar.TIMEOUT.toMillis());
            reader.getOutputStream()
                    .write("GET /api/v1/events HTTP/1.1\r\nHost: localhost\r\nAccept: text/event-stream\r\n\r\n"
                            .getBytes(StandardCharsets.UTF_8));
            BufferedReader stream =
                    new BufferedReader(new InputStreamReader(reader.getInputStream(), StandardCharsets.UTF_8));
            assertThat(stream.readLine()).contains("200");

            sidecar.services(services(301, dead));

            assertThat(stream.lines()
                            .filter(line -> line.contains("\"backend_down\"") && !line.contains("\"s0\""))
                            .limit(300))
                    .hasSize(300);
        }
    }
}
