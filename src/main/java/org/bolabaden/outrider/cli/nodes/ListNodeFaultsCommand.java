package org.bolabaden.outrider.cli.nodes;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.cli.client.SidecarClient;
import org.bolabaden.outrider.cli.command.BaseCommand;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.core.report.api.json.OverviewJson;
import org.bolabaden.outrider.core.report.api.json.ServiceJson;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lists this node's faults, so that {@code outrider apply} can tell whether a change has added one. */
@Command(
        name = "faults",
        hidden = true,
        description = "Prints the key, description and start of each fault of this node.")
final class ListNodeFaultsCommand extends BaseCommand {
    private static final Duration MAX_PROBING = Duration.ofSeconds(20);

    @Option(names = "--probe", description = "Probe the sites first")
    private boolean probe;

    @Option(names = "--without", paramLabel = "NODE", description = "Leave out what follows from the loss of this node")
    private List<String> lost = new ArrayList<>();

    @Override
    public Integer call() throws Exception {
        SidecarClient sidecar = sidecar();
        List<ServiceJson.Service> services = sidecar.list("/api/v1/services", ServiceJson.Service.class);
        if (probe) {
            probeSites(sidecar, services);
        }
        NodeFaults faults = new NodeFaults(
                sidecar.get("/api/v1/overview", OverviewJson.class).causes(),
                services.stream()
                        .collect(Collectors.toMap(
                                ServiceJson.Service::name, ListNodeFaultsCommand::nodesOf, (first, _) -> first)),
                Set.copyOf(lost));
        Terminal terminal = terminal();
        faults.lines().forEach(terminal.out()::println);
        terminal.out().flush();
        return FINE;
    }

    private static Set<String> nodesOf(ServiceJson.Service service) {
        return service.backends().stream().map(ServiceJson.Backend::node).collect(Collectors.toSet());
    }

    private static void probeSites(SidecarClient sidecar, List<ServiceJson.Service> services) throws IOException {
        Instant until = Instant.now().plus(MAX_PROBING);
        for (ServiceJson.Service service : services) {
            try {
                if (Instant.now().isBefore(until)) {
                    sidecar.await(
                            "/api/v1/names/" + SidecarClient.encode(service.name()) + "?ask=true", JsonNode.class);
                }
            } catch (SidecarClient.RefusedException noSite) {
                // A service without a host name has only its health check.
            }
        }
    }
}
