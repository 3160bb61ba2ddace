package org.bolabaden.outrider.cli.inspect;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.client.SidecarClient;
import org.bolabaden.outrider.cli.command.JsonOutputBaseCommand;
import org.bolabaden.outrider.cli.text.OverviewText;
import org.bolabaden.outrider.core.report.api.HistoryResource;
import org.bolabaden.outrider.core.report.history.Incident;
import org.bolabaden.outrider.core.report.history.Uptime;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code outrider incidents} lists what went wrong, when, and for how long. */
@Command(name = "incidents", description = "Lists incidents with their duration, ongoing ones first.")
public final class IncidentsCommand extends JsonOutputBaseCommand {
    @Parameters(arity = "0..1", paramLabel = "SERVICE|NODE", description = "Only this service or node, with its uptime")
    private @Nullable String about;

    @Option(
            names = "--limit",
            paramLabel = "N",
            description = "Maximum number of incidents, up to 1000 (default: ${DEFAULT-VALUE})")
    private int limit = 50;

    @Override
    public Integer call() throws Exception {
        SidecarClient sidecar = sidecar();
        String only = about == null ? "" : "&about=" + SidecarClient.encode(about);
        List<Incident> incidents = sidecar.list("/api/v1/incidents?limit=" + limit + only, Incident.class);
        List<Uptime> uptime = about == null ? List.of() : uptime(sidecar, about);
        return tell(incidents, true, terminal -> {
            uptime.forEach(one -> terminal.say(OverviewText.uptime(one)));
            OverviewText.printIncidents(terminal, incidents);
        });
    }

    /** Returns the uptime of the service and of the node that have this name. */
    public static List<Uptime> uptime(SidecarClient sidecar, String name) throws IOException {
        HistoryResource.Uptimes all =
                sidecar.get("/api/v1/uptime?about=" + SidecarClient.encode(name), HistoryResource.Uptimes.class);
        return Stream.concat(all.services().values().stream(), all.nodes().values().stream())
                .toList();
    }
}
