package org.bolabaden.outrider.cli.text;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.core.report.api.json.DrainsJson;
import org.bolabaden.outrider.core.report.api.json.DrainsJson.Drain;
import org.bolabaden.outrider.core.report.api.json.DrainsJson.DrainThere;

/** Formats drains as text. */
public final class DrainText {
    private DrainText() {}

    /** Describes a drain in one line: its target, start, reason and end. */
    public static String sentence(Drain drain) {
        return drain.kind() + " " + drain.target()
                + (isDryRun(drain) ? " would be drained since " : " is drained since ") + seconds(drain.since())
                + drain.reason().map(why -> ": " + why).orElse("")
                + drain.until().map(end -> ", until " + seconds(end)).orElse("")
                + (drain.closes().isPresent() && !isDryRun(drain)
                        ? ", closed for clients"
                        : drain.forced() ? ", forced" : "")
                + (drain.by().isEmpty() ? "" : ", by " + drain.by())
                + (isDryRun(drain) ? " (dry run: HAProxy is not changed)" : "");
    }

    /** Prints what the sidecar said when it began the drain. */
    public static void warn(Terminal terminal, Drain drain) {
        drain.warnings().orElse(List.of()).forEach(warning -> terminal.remark("outrider: " + warning));
    }

    /** Returns true if the drain is saved, and not applied to HAProxy. */
    public static boolean isDryRun(Drain drain) {
        return drain.dryRun().orElse(false);
    }

    private static Instant seconds(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS);
    }

    /** Describes the traffic that the drained target still has in the proxies. */
    public static String left(Drain drain) {
        List<String> serving = drain.serving().orElse(List.of());
        if (!serving.isEmpty()) {
            return "still gets new sessions: " + String.join(", ", serving);
        }
        if (drain.sessions().isEmpty()) {
            return "neither HAProxy nor Traefik reports how many sessions are left";
        }
        String behind = nodes(drain, peer -> peer.up() && !peer.inForce());
        if (!behind.isEmpty()) {
            return "not in force yet on " + behind;
        }
        String busy = nodes(drain, peer -> peer.up() && peer.serving());
        if (!busy.isEmpty()) {
            return "still gets new sessions on " + busy;
        }
        if (!unclosed(drain).isEmpty()) {
            return "the site may still serve visitors on " + unclosed(drain) + ", whose Outrider does not answer";
        }
        long sessions = sessions(drain);
        String silent = nodes(drain, peer -> !peer.up());
        return (sessions == 0
                        ? "no session is left"
                        : sessions + (sessions == 1 ? " session is left" : " sessions are left"))
                + (silent.isEmpty() ? "" : "; not counted, because the sidecar does not answer: " + silent);
    }

    /** Names the silent nodes whose proxies may still serve a closed site. */
    public static String unclosed(Drain drain) {
        return nodes(drain, peer -> drain.closes().isPresent() && !peer.up() && peer.serving());
    }

    /** Returns the line that says how to look at a closed site. */
    public static Optional<String> preview(Drain drain) {
        return drain.closes().flatMap(DrainsJson.ClosedSite::look).map(how -> "to preview the site: " + how);
    }

    /** Counts the target's open sessions on this node and on all peers that answer. */
    public static long sessions(Drain drain) {
        return drain.sessions().orElse(0L)
                + drain.peers().stream()
                        .filter(DrainThere::up)
                        .mapToLong(peer -> peer.sessions().orElse(0L))
                        .sum();
    }

    private static String nodes(Drain drain, Predicate<DrainThere> which) {
        return drain.peers().stream().filter(which).map(DrainThere::node).collect(Collectors.joining(", "));
    }

    /**
     * Returns whether the target has no session in the proxies and can get no new one, on this node and on all peers
     * that answer.
     */
    public static boolean isEmpty(Drain drain) {
        return drain.sessions().isPresent() && isOut(drain);
    }

    /** Like {@link #isEmpty}, but also true if no proxy reports its sessions. */
    public static boolean isOut(Drain drain) {
        return drain.serving().orElse(List.of()).isEmpty()
                && sessions(drain) == 0
                && unclosed(drain).isEmpty()
                && drain.peers().stream().noneMatch(peer -> peer.up() && (peer.serving() || !peer.inForce()));
    }
}
