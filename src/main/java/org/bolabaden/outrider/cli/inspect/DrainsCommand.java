package org.bolabaden.outrider.cli.inspect;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import org.bolabaden.outrider.cli.client.ApiJsonMapper;
import org.bolabaden.outrider.cli.command.JsonOutputBaseCommand;
import org.bolabaden.outrider.cli.text.DrainText;
import org.bolabaden.outrider.core.report.api.json.DrainsJson;
import picocli.CommandLine.Command;

/** {@code outrider drains} lists the drains and the sessions that their targets still have. */
@Command(name = "drains", description = "Lists what is drained, and how many sessions are left.")
public final class DrainsCommand extends JsonOutputBaseCommand {
    @Override
    public Integer call() throws Exception {
        JsonNode response = sidecar().get("/api/v1/drains");
        List<DrainsJson.Drain> drains = ApiJsonMapper.list(response, DrainsJson.Drain.class);
        return tell(response, true, terminal -> {
            drains.forEach(drain -> {
                terminal.say(DrainText.sentence(drain));
                terminal.say(terminal.faint("  " + DrainText.left(drain)));
                DrainText.preview(drain).ifPresent(line -> terminal.say("  " + line));
            });
            if (drains.isEmpty()) {
                terminal.say("nothing is drained");
            }
        });
    }
}
