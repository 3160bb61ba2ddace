package org.bolabaden.outrider.cli.everyday;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import org.bolabaden.outrider.cli.client.SidecarClient;
import org.bolabaden.outrider.cli.terminal.AlternateScreen;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.core.report.api.json.ServiceJson;
import org.bolabaden.outrider.core.report.api.json.StatusJson;
import org.jspecify.annotations.Nullable;

/** Runs {@code status --watch} on a terminal, and redraws the whole window every second. */
final class StatusWatch {
    private static final long REFRESH_MS = 1_000;

    private final Terminal terminal;
    private final SidecarClient client;
    private final Predicate<ServiceJson.Service> filter;
    private volatile @Nullable StatusWatchFrame last;

    StatusWatch(Terminal terminal, SidecarClient client, Predicate<ServiceJson.Service> filter) {
        this.filter = filter;
        this.terminal = terminal;
        this.client = client;
    }

    /** Redraws the status until the thread is interrupted or the program ends. */
    void run() throws InterruptedException {
        try (AlternateScreen screen = new AlternateScreen(terminal)) {
            while (true) {
                AlternateScreen.Size size = AlternateScreen.size();
                List<String> lines = frame(client.noticing(slow -> show(screen, lines(size, slow), size)), size);
                show(screen, lines, size);
                Thread.sleep(REFRESH_MS);
            }
        }
    }

    private synchronized void show(AlternateScreen screen, List<String> lines, AlternateScreen.Size size) {
        screen.show(lines, size);
    }

    private List<String> frame(SidecarClient sidecar, AlternateScreen.Size size) {
        String failure = "";
        try {
            last = new StatusWatchFrame(
                    sidecar.get("/api/v1/status", StatusJson.Status.class),
                    sidecar.list("/api/v1/services", ServiceJson.Service.class).stream()
                            .filter(filter)
                            .toList(),
                    Instant.now());
        } catch (IOException failed) {
            failure = String.valueOf(failed.getMessage());
        }
        return lines(size, failure);
    }

    private List<String> lines(AlternateScreen.Size size, String failure) {
        StatusWatchFrame shown = last;
        return shown == null
                ? terminal.wrapped(into -> into.say(terminal.bad(failure)), size.columns())
                : shown.lines(terminal, size, failure, Instant.now());
    }
}
