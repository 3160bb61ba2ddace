package org.bolabaden.outrider.cli.everyday;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.cli.client.ApiJsonMapper;
import org.bolabaden.outrider.cli.client.SidecarClient;
import org.bolabaden.outrider.cli.command.ChangeReport;
import org.bolabaden.outrider.cli.command.JsonOutputBaseCommand;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.cli.text.DrainText;
import org.bolabaden.outrider.core.config.yaml.DurationText;
import org.bolabaden.outrider.core.report.api.json.DrainsJson;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code outrider drain TARGET} stops new sessions to a node, service or backend. Open sessions continue. */
@Command(
        name = "drain",
        description = {
            "Stops new sessions to a node, a service or a backend, and lets open ones finish.",
            "If you drain a whole site, it shows a maintenance page.",
            "Exit code 1 if the drain is not saved, a closed site may still serve, or --wait times out; the drain stays."
        })
public final class DrainCommand extends JsonOutputBaseCommand {
    @Mixin
    private DrainTargetOption target = new DrainTargetOption();

    @Option(names = "--reason", paramLabel = "TEXT", description = "What the drain is for, in one line")
    private @Nullable String reason;

    @Option(
            names = "--message",
            paramLabel = "TEXT",
            description = "Put a site into maintenance mode, with this text on its page")
    private @Nullable String message;

    @Option(
            names = "--for",
            paramLabel = "TIME",
            description = "End the drain after this time, such as 30m or 2h (1s to 365d)")
    private @Nullable String time;

    @Option(names = "--wait", description = "Wait until the last session has ended")
    private boolean wait;

    @Option(names = "--timeout", paramLabel = "TIME", description = "How long to wait (default: 2m)")
    private @Nullable String timeout;

    @Option(names = "--force", description = "Drain even the last healthy backend of a service, or a primary")
    private boolean force;

    @Option(
            names = "--accept-downtime",
            description = "Drain a node that has the last copy of a service; that copy serves until it stops")
    private boolean acceptDowntime;

    @Option(names = "--move-primary", description = "Have the Redis Sentinels elect another primary first")
    private boolean movePrimary;

    @Override
    public Integer call() throws Exception {
        Terminal terminal = terminal();
        Optional<Duration> waitLimit = Optional.ofNullable(timeout)
                .map(text -> DurationText.parse(text)
                        .orElseThrow(
                                () -> misused("--timeout is '" + text + "', expected a duration such as 60s or 5m")));
        SidecarClient sidecar = sidecar();
        DrainsJson.Drain drain = ApiJsonMapper.read(sidecar.put(target.path(), request()), DrainsJson.Drain.class);
        DrainText.warn(terminal, drain);
        if (!json()) {
            terminal.say(DrainText.sentence(drain));
            DrainText.preview(drain).ifPresent(terminal::say);
            terminal.out().flush();
        }
        ChangeReport report = ChangeReport.await(sidecar, "drains");
        if (!json() && !(DrainText.isDryRun(drain) && report.holds())) {
            report.print(terminal);
        }
        DrainWait.Outcome outcome = wait
                ? new DrainWait(terminal, sidecar, json()).until(drain, waitLimit.orElse(DrainWait.USUAL_LIMIT))
                : new DrainWait.Outcome(drain, isClosedEverywhere(terminal, drain, report));
        // Each warning about a closed site names a way by which clients may still write.
        boolean inDoubt = wait
                && drain.closes().isPresent()
                && !drain.warnings().orElse(List.of()).isEmpty();
        if (inDoubt && outcome.done()) {
            terminal.remark("outrider: clients may still reach the site's containers, as said above");
        }
        return tell(report.addedTo(outcome.drain()), outcome.done() && !inDoubt && report.holds(), _ -> {});
    }

    /** Returns false, and says so, if the drain closes a site that another node may still serve. */
    private static boolean isClosedEverywhere(Terminal terminal, DrainsJson.Drain drain, ChangeReport report) {
        boolean open = drain.closes().isPresent()
                && (report.isPendingElsewhere() || !DrainText.unclosed(drain).isEmpty());
        if (open) {
            terminal.remark(
                    "outrider: the site may still serve clients on the nodes that have not confirmed the drain");
        }
        return !open;
    }

    private ObjectNode request() {
        return JsonNodeFactory.instance
                .objectNode()
                .put("reason", reason)
                .put("for", time)
                .put("force", force)
                .put("message", message)
                .put("accept_downtime", acceptDowntime)
                .put("move_primary", movePrimary);
    }
}
