package org.bolabaden.outrider.cli.everyday;

import java.util.Map;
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
        sidecar().delete(target.path());
        return tell(
                Map.of("undrained", target.name()),
                true,
                terminal -> terminal.say(target.name() + " gets new sessions again"));
    }
}
