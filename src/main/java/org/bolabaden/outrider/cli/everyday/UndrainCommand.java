package org.bolabaden.outrider.cli.everyday;

import java.io.IOException;
import java.util.Map;
import org.bolabaden.outrider.cli.client.SidecarClient;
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
        String outcome = !json() && isDryRun(sidecar)
                ? " has no drain any more (dry run: HAProxy was not changed)"
                : " gets new sessions again";
        return tell(Map.of("undrained", target.name()), true, terminal -> terminal.say(target.name() + outcome));
    }

    private static boolean isDryRun(SidecarClient sidecar) {
        try {
            return sidecar.get("/api/v1/status").at("/haproxy/observed").asBoolean();
        } catch (IOException unreadable) {
            // The drain has ended, so the command must not fail.
            return false;
        }
    }
}
