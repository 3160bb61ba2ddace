package org.bolabaden.outrider.cli.everyday;

import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.cli.client.SidecarClient;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.cli.text.DrainText;
import org.bolabaden.outrider.core.health.drain.DrainPurpose;
import org.bolabaden.outrider.core.report.api.json.DrainsJson;
import org.bolabaden.outrider.core.report.api.json.DrainsJson.Drain;

/**
 * Waits until a drained target has no sessions left, and shows the progress. A terminal gets one line that is updated;
 * other output gets a line for each change.
 *
 * @param quiet whether to print no progress
 */
record DrainWait(Terminal terminal, SidecarClient sidecar, boolean quiet) {
    /** The wait may last until Traefik ends its idle connections, which it keeps for 90 s. */
    static final Duration USUAL_LIMIT = Duration.ofMinutes(2);

    private static final Duration POLL = Duration.ofMillis(250);
    private static final Duration MIN_READ = Duration.ofSeconds(2);

    /**
     * The result of waiting for a drain.
     *
     * @param drain the drain as it was last seen
     * @param done whether no session is left
     */
    record Outcome(Drain drain, boolean done) {}

    /** Waits at most for the timeout, even across a restart of the sidecar. The drain stays in force in any case. */
    Outcome until(Drain started, Duration timeout) throws IOException, InterruptedException {
        long began = System.nanoTime();
        Drain drain = started.closes().isPresent() || started.sessions().isEmpty()
                ? find(sidecar, started).orElse(started)
                : started;
        String left = DrainText.left(drain);
        String shown = "";
        while (!DrainText.isEmpty(drain)) {
            Duration waited = Duration.ofNanos(System.nanoTime() - began);
            if (waited.compareTo(timeout) >= 0) {
                printResult(terminal.bad(left + " after " + timeout.toSeconds() + " s; "
                        + (DrainText.isDryRun(drain) ? "a dry run moves no client" : "the drain stays in force")));
                if (DrainText.sessions(drain) > 0 && !DrainText.isDryRun(drain)) {
                    printResult(
                            "Traefik closes an idle connection after 90 s, but a WebSocket or a stream lasts until the application ends it");
                }
                return new Outcome(drain, false);
            }
            progress(left, waited, !left.equals(shown));
            shown = left;
            Thread.sleep(POLL);
            try {
                Optional<Drain> now = find(
                        sidecar.within(Collections.max(List.of(MIN_READ, timeout.minus(waited))))
                                .noticing(_ -> {}),
                        started);
                if (now.isEmpty()) {
                    printResult(terminal.bad("the drain was cancelled or has expired"));
                    return new Outcome(drain, false);
                }
                drain = now.get();
                left = DrainText.left(drain);
            } catch (SidecarClient.NotRunningException | SidecarClient.NoAnswerException silent) {
                left = "the sidecar does not answer";
            }
        }
        printResult(terminal.good(left));
        return new Outcome(drain, true);
    }

    /** Returns the drain as it is now, or another one of its closed site that is not empty yet. */
    private static Optional<Drain> find(SidecarClient sidecar, Drain started) throws IOException {
        List<Drain> own = sidecar.list("/api/v1/drains", Drain.class).stream()
                .filter(one -> one.kind().equals(started.kind()) && one.by().equals(started.by()))
                .toList();
        return own.stream()
                .filter(one -> site(started).filter(site -> isPartOf(site, one)).isPresent() && !DrainText.isOut(one))
                .findFirst()
                .or(() -> own.stream()
                        .filter(one -> one.target().equals(started.target()))
                        .findFirst());
    }

    private static boolean isPartOf(String site, Drain drain) {
        return site(drain).equals(Optional.of(site)) || drain.purpose().equals(Optional.of(DrainPurpose.ofPort(site)));
    }

    private static Optional<String> site(Drain drain) {
        return drain.closes().map(DrainsJson.ClosedSite::site);
    }

    private void progress(String left, Duration waited, boolean changed) {
        if (!quiet && terminal.colours()) {
            terminal.out().print(terminal.clearLine() + left + terminal.faint("  " + waited.toSeconds() + " s"));
            terminal.out().flush();
        } else if (!quiet && changed) {
            terminal.say(left);
        }
    }

    private void printResult(String line) {
        if (!quiet) {
            terminal.say((terminal.colours() ? terminal.clearLine() : "") + line);
        }
    }
}
