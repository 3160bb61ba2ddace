package org.bolabaden.outrider.cli.everyday;

import java.io.IOException;
import java.util.Map;
import org.bolabaden.outrider.cli.client.SidecarClient;
import org.bolabaden.outrider.cli.command.ChangeReport;
import org.bolabaden.outrider.cli.command.JsonOutputBaseCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code outrider undrain TARGET} ends a drain, so that the target gets new sessions again. */
@Command(name = "undrain", description = "Ends a drain: the node, service or backend gets new sessions again.")
public final class UndrainCommand extends JsonOutputBaseCommand {
    @Mixin
    private DrainTargetOption target = new DrainTargetOption();

    @Override
    public Integer call() throws Exception {
        SidecarClient sidecar = sidecar();
        sidecar.delete(target.path());
        ChangeReport report = ChangeReport.await(sidecar, "drains");
        boolean dryRun = !json() && isDryRun(sidecar);
        return tell(report.addedTo(Map.of("undrained", target.name())), report.holds(), terminal -> {
            terminal.say(target.name()
                    + (dryRun
                            ? " has no drain any more (dry run: HAProxy was not changed)"
                            : report.holds() ? " gets new sessions again" : " has no drain any more"));
            if (!dryRun || !report.holds()) {
                report.print(terminal);
            }
        });
    }

    private static boolean isDryRun(SidecarClient sidecar) {
        try {
            return sidecar.node().haproxy().observed().orElse(false);
        } catch (IOException unreadable) {
            // The drain has ended, so the command must not fail.
            return false;
        }
    }
}
