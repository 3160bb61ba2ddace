package org.bolabaden.outrider.cli.inspect;

import java.time.temporal.ChronoUnit;
import java.util.Locale;
import org.bolabaden.outrider.cli.client.SidecarClient;
import org.bolabaden.outrider.cli.command.JsonOutputBaseCommand;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.core.haproxy.sync.WithheldChange.WithheldAction;
import org.bolabaden.outrider.core.haproxy.traffic.Observation;
import org.bolabaden.outrider.core.report.history.DryRunBackendReport;
import org.bolabaden.outrider.core.report.history.DryRunChangeSummary;
import org.bolabaden.outrider.core.report.history.ObservationReport;
import org.bolabaden.outrider.core.report.history.ObservationReport.ObservationGroup;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code outrider observed} prints the report of a trial with {@code --observe}. */
@Command(name = "observed", description = "Reports the benefits and risks found by a dry run ('run --observe').")
public final class DryRunReportCommand extends JsonOutputBaseCommand {
    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "Start time: 2h, 7d, or a time such as 2026-11-28T10:00:00Z")
    private @Nullable String since;

    @Option(
            names = "--limit",
            paramLabel = "N",
            description = "Maximum number of entries of each kind, up to 1000 (default: ${DEFAULT-VALUE})")
    private int limit = 50;

    @Override
    public Integer call() throws Exception {
        String period = since == null
                ? ""
                : "&since=" + SidecarClient.encode(since(since).toString());
        ObservationReport report =
                sidecar().get("/api/v1/observations?limit=" + limit + period, ObservationReport.class);
        return tell(report, true, terminal -> {
            if (!report.observing()) {
                terminal.say("Outrider runs without --observe, so it adds nothing to this report.");
            }
            report.unread()
                    .forEach(gap -> terminal.say(String.format(
                            Locale.ROOT,
                            "Outrider could not read HAProxy's socket for %.0f s from %s, and saw nothing then: %s",
                            gap.seconds(),
                            gap.began().truncatedTo(ChronoUnit.SECONDS),
                            why(gap))));
            report.backends().forEach(backend -> print(terminal, backend));
            print(terminal, report.outages(), "AHEAD");
            print(terminal, report.slow(), "LASTED");
            print(terminal, report.unconfirmed(), "LASTED");
        });
    }

    private static void print(Terminal terminal, DryRunBackendReport backend) {
        terminal.say(terminal.strong(backend.backend())
                + backend.actions().map(line -> ": " + line).orElse(""));
        if (backend.changes().isEmpty()) {
            terminal.say("  Outrider would have changed nothing.");
        }
        for (DryRunChangeSummary summary : backend.changes()) {
            terminal.say("  " + summary.change() + ".");
            terminal.say("    Why:  " + summary.why());
            terminal.say("    Gain: " + summary.gain());
            terminal.say("    Risk: " + summary.risk());
        }
        terminal.say("");
    }

    private static void print(Terminal terminal, ObservationGroup group, String time) {
        terminal.say(terminal.strong(group.title() + ": " + group.count()));
        if (group.count() == 0) {
            return;
        }
        int width =
                group.entries().stream().mapToInt(one -> one.server().length()).reduce("SERVER".length(), Math::max);
        String row = "  %-21s %-" + width + "s %9s %9s %7s %8s  %-11s  %s";
        terminal.say("  " + group.summary());
        terminal.say(terminal.faint(
                row.formatted("BEGAN", "SERVER", time, "REQUESTS", "FAILED", "RETRIES", "ACTION", "WHY")));
        group.entries()
                .forEach(one -> terminal.say(row.formatted(
                        one.began().truncatedTo(ChronoUnit.SECONDS),
                        one.server(),
                        String.format(Locale.ROOT, "%.1f s", one.seconds()),
                        one.requests(),
                        one.failed(),
                        one.retries(),
                        one.action().map(WithheldAction::word).orElse("none"),
                        why(one))));
        if (group.count() > group.entries().size()) {
            terminal.say(terminal.faint("  " + (group.count() - group.entries().size()) + " more: raise --limit"));
        }
    }

    private static String why(Observation one) {
        return one.why()
                + (one.state() == Observation.Progress.ENDED
                        ? ""
                        : " (" + one.state().word() + ")");
    }
}
