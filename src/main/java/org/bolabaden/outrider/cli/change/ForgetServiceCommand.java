package org.bolabaden.outrider.cli.change;

import java.util.Map;
import org.bolabaden.outrider.cli.client.SidecarClient;
import org.bolabaden.outrider.cli.command.ChangeReport;
import org.bolabaden.outrider.cli.command.JsonOutputBaseCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code outrider forget NAME} ends the outage of a name whose container has stopped or whose node is dead. */
@Command(
        name = "forget",
        description = "Forgets a service, host name or port whose container or node is gone: its alert is"
                + " resolved, and another copy may"
                + " take over.")
public final class ForgetServiceCommand extends JsonOutputBaseCommand {

    @Parameters(paramLabel = "NAME", description = "A service, a host name or a port")
    private String name = "";

    @Override
    public Integer call() throws Exception {
        SidecarClient sidecar = sidecar();
        sidecar.delete("/api/v1/gone/" + SidecarClient.encode(name));
        ChangeReport report = ChangeReport.await(sidecar, "gone");
        return tell(report.addedTo(Map.of("forgotten", name)), report.holds(), terminal -> {
            terminal.say(name + " is forgotten until a container serves it again");
            report.print(terminal);
        });
    }
}
