package org.bolabaden.outrider.alone;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.apply.haproxy.HaproxyProcess;
import org.bolabaden.outrider.apply.haproxy.HaproxyVersion;
import org.bolabaden.outrider.blackbox.Sidecar;

/** One of a round's two HAProxies. */
final class DrawnHaproxy implements AutoCloseable {
    final HaproxyProcess process;
    private final Path stateFile;

    DrawnHaproxy(HaproxyVersion version, String file, int port, Path stateFile) throws IOException {
        this.stateFile = Files.writeString(stateFile, "1\n");
        process = HaproxyProcess.of(version)
                .masterWorker()
                .section(file.replace("{front}", "" + port).replace("{stateFile}", stateFile.toString()), List.of())
                .start();
    }

    Map<String, List<ServerRow>> servers() {
        return ServerRow.byBackend(process.byHand("show servers state"));
    }

    void saveStates() throws IOException {
        Files.writeString(stateFile, process.byHand("show servers state") + "\n");
    }

    /** Returns once only the new worker takes commands. For a moment both workers do. */
    void reload() throws IOException, InterruptedException {
        String old = worker();
        process.reload();
        await().atMost(Sidecar.PATIENCE)
                .pollInterval(Duration.ofMillis(30))
                .during(Duration.ofMillis(300))
                .ignoreExceptions()
                .until(() -> !worker().equals(old));
    }

    private String worker() {
        return process.byHand("show info")
                .lines()
                .filter(line -> line.startsWith("Pid:"))
                .findFirst()
                .orElseThrow();
    }

    @Override
    public void close() {
        process.close();
    }
}
