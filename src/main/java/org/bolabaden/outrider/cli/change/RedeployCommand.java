package org.bolabaden.outrider.cli.change;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.client.SidecarClient;
import org.bolabaden.outrider.cli.command.BaseCommand;
import org.bolabaden.outrider.cli.terminal.ProgressSpinner;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.config.registry.settings.NodeSettings;
import org.bolabaden.outrider.config.registry.settings.ProxyKind;
import org.bolabaden.outrider.config.registry.yaml.DurationText;
import org.bolabaden.outrider.health.drain.SiteHold;
import org.bolabaden.outrider.report.api.json.DiscoveredRoutesJson;
import org.bolabaden.outrider.report.api.json.DrainsJson;
import org.bolabaden.outrider.report.api.json.ServiceJson;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code outrider redeploy NAME -- COMMAND} replaces a container while other nodes serve its clients, or while their
 * requests wait.
 */
@Command(
        name = "redeploy",
        customSynopsis = "outrider redeploy [--anyway] [--hold=TIME] [--timeout=TIME] NAME -- COMMAND...",
        description = {
            "Replaces a container on this node with zero downtime: drains it, or holds its requests if there is no other copy,"
                    + " runs the command, and restores its traffic when the new container is healthy.",
            "Exit code: that of the command if it fails; 1 if the new container is unhealthy or fails requests."
        })
public final class RedeployCommand extends BaseCommand {
    @Parameters(index = "0", paramLabel = "NAME", description = "The container's site, or its name in Traefik")
    private String name = "";

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "COMMAND",
            description = "The command that replaces the container, such as docker compose up -d NAME")
    private List<String> command = List.of();

    @Option(
            names = "--anyway",
            description = "Accept downtime if no other node serves the site and its requests cannot be held")
    private boolean anyway;

    @Option(
            names = "--hold",
            paramLabel = "TIME",
            description =
                    "How long requests may wait for a site's only container, up to 5m; then they get the maintenance page (default: 30s)")
    private String hold = "30s";

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            description = "How long to wait for sessions to end, and for the new container (default: 60s, not counting"
                    + " the time while its Docker health status is 'starting')")
    private @Nullable String timeout;

    @Override
    public Integer call() throws Exception {
        Terminal terminal = terminal().toStderr();
        ReadinessDeadline deadline = timeout == null
                ? ReadinessDeadline.USUAL
                : DurationText.parse(timeout)
                        .map(ReadinessDeadline::of)
                        .orElseThrow(
                                () -> misused("--timeout is '" + timeout + "', expected a duration such as 60s or 5m"));
        Duration holdLimit = holdLimit();
        NodeSettings settings = files().settings();
        SidecarClient sidecar = new SidecarClient(settings);
        List<DrainsJson.Drain> drains = sidecar.list("/api/v1/drains", DrainsJson.Drain.class);
        RedeployAffectedBackends target = target(sidecar, DrainsLeftByFailedRedeploys.of(drains, settings.node()));
        ClosedSites closed = ClosedSites.among(target.names(), drains);
        List<String> alone =
                target.alone().stream().filter(site -> !closed.includes(site)).toList();
        try (RedeployLease lease = ProgressSpinner.during(
                terminal, "asking the other nodes", () -> RedeployLease.take(sidecar, target.names(), alone))) {
            lease.notHeld()
                    .forEach((site, why) -> terminal.say("the requests for " + site + " cannot be held: " + why));
            boolean downtime = !lease.notHeld().isEmpty();
            if (downtime
                    && !anyway
                    && !agreed(terminal, String.join(", ", lease.notHeld().keySet()))) {
                terminal.say("nothing was changed; to skip the confirmation, add --anyway");
                return BAD_USAGE;
            }
            boolean throughTraefik =
                    settings.templates().stream().anyMatch(template -> ProxyKind.of(template) == ProxyKind.TRAEFIK);
            // The installer's wrapper runs the user's command on the host, and gives this program one that waits for
            // it.
            String typed = System.getenv().getOrDefault("BOLABADEN_COMMAND", String.join(" ", command));
            return new Redeployment(
                            terminal,
                            sidecar,
                            new ReplacedContainers(
                                    ReplacedContainers.docker(settings, System.getenv()),
                                    target,
                                    Stream.concat(Stream.of(name), Stream.of(typed.split(" ")))
                                            .toList()),
                            new Redeployment.Options(
                                    anyway || downtime,
                                    throughTraefik,
                                    deadline,
                                    System.getenv().containsKey("BOLABADEN_LOGS")),
                            new HeldRequests(terminal, lease, holdLimit),
                            closed)
                    .run(command, typed);
        }
    }

    private RedeployAffectedBackends target(SidecarClient sidecar, DrainsLeftByFailedRedeploys left)
            throws IOException {
        List<ServiceJson.Service> services = sidecar.list("/api/v1/services", ServiceJson.Service.class);
        DiscoveredRoutesJson.Discovered discovered =
                sidecar.get("/api/v1/discovered", DiscoveredRoutesJson.Discovered.class);
        try {
            return RedeployAffectedBackends.find(name, services, discovered.applications(), left);
        } catch (IOException unknown) {
            throw RedeployAffectedBackends.localOnly(name, discovered.atHome())
                    .map(IOException::new)
                    .orElse(unknown);
        }
    }

    private Duration holdLimit() {
        try {
            return DurationText.parse(hold).map(SiteHold.Limit::require).orElseThrow(IllegalArgumentException::new);
        } catch (IllegalArgumentException wrong) {
            throw misused("--hold is '" + hold + "', expected a duration from 1s to 5m");
        }
    }

    private static boolean agreed(Terminal terminal, String services) throws IOException {
        terminal.say("no other node serves " + services + " now: clients get errors until the new container answers");
        if (!Terminal.isTerminal(0)) {
            return false;
        }
        terminal.err().print("go on? [y/N] ");
        terminal.err().flush();
        // Read only this line, because the rest of standard input belongs to the command.
        int first = System.in.read();
        for (int next = first; next >= 0 && next != '\n'; ) {
            next = System.in.read();
        }
        return first == 'y' || first == 'Y';
    }
}
