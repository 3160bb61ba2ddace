package org.bolabaden.outrider.cli.change;

import org.bolabaden.outrider.cli.client.SidecarClient;
import org.bolabaden.outrider.cli.command.ChangeReport;
import org.bolabaden.outrider.cli.command.JsonOutputBaseCommand;
import org.bolabaden.outrider.cli.text.RedisPrimaryText;
import org.bolabaden.outrider.core.report.api.json.PrimaryJson;
import org.bolabaden.outrider.core.report.api.json.ServiceJson;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code outrider forget-primary SERVICE} makes this node drop its saved primary and follow the Sentinels. */
@Command(
        name = "forget-primary",
        description = "Forgets this node's saved Redis primary, and follows the one that the Sentinels name now.")
public final class ClearSavedRedisPrimaryCommand extends JsonOutputBaseCommand {
    @Parameters(paramLabel = "SERVICE", description = "The service whose primary is forgotten")
    private String service = "";

    @Override
    public Integer call() throws Exception {
        SidecarClient sidecar = sidecar();
        sidecar.delete("/api/v1/primaries/" + SidecarClient.encode(service));
        ServiceJson.Service current =
                sidecar.get("/api/v1/services/" + SidecarClient.encode(service), ServiceJson.Service.class);
        boolean offered =
                current.primary().flatMap(PrimaryJson.Primary::backend).isPresent();
        ChangeReport report = ChangeReport.await(sidecar, "primaries");
        return tell(report.addedTo(current), offered && report.holds(), terminal -> {
            terminal.say("this node has forgotten the saved primary of " + current.name());
            report.print(terminal);
            current.primary().ifPresent(primary -> RedisPrimaryText.explain(terminal, primary));
        });
    }
}
