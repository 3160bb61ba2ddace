package org.bolabaden.outrider.cli.change;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.client.SidecarClient;
import org.bolabaden.outrider.cli.command.BaseCommand;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.config.registry.settings.NodeSettings;
import org.bolabaden.outrider.config.registry.settings.ProxyKind;
import org.bolabaden.outrider.config.registry.yaml.DurationText;
import org.bolabaden.outrider.report.api.json.DiscoveredRoutesJson;
import org.bolabaden.outrider.report.api.json.DrainsJson;
import org.bolabaden.outrider.report.api.json.ServiceJson;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code outrider redeploy NAME -- COMMAND} replaces a container while other nodes serve its clients. */
@Command(
        name = "redeploy",
        customSynopsis = "outrider redeploy [--anyway] [--timeout=TIME] NAME -- COMMAND...",
        description = {
            "Replaces a container on this node with zero downtime: drains it, runs the"
                    + " command, and restores its traffic when the new container is healthy.",
            "Exit code: that of the command if it fails; 1 if requests have failed, or if the new container is unhealthy and stays drained."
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

    @Option(names = "--anyway", description = "Accept downtime if no other node serves the site")
    private boolean anyway;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            description = "How long to wait for sessions to end, and for the new container (default: 60s, not counting"
                    + " the time while its Docker health status is 'starting')")
    private @Nullable String timeout;

    @Override
    public Integer call() throws Exception {
        Terminal terminal = terminal().aside();
        ReadinessDeadline limit = timeout == null
                ? ReadinessDeadline.USUAL
                : DurationText.parse(timeout)
                        .map(ReadinessDeadline::of)
                        .orElseThrow(
                                () -> misused("--timeout is '" + timeout + "', expected a duration such as 60s or 5m"));
        NodeSettings settings = files().settings();
        SidecarClient sidecar = new SidecarClient(settings);
        RedeployAffectedBackends target = RedeployAffectedBackends.find(
                name,
                sidecar.list("/api/v1/services", ServiceJson.Service.class),
                sidecar.get("/api/v1/discovered", DiscoveredRoutesJson.Discovered.class)
                        .applications(),
                DrainsLeftByFailedRedeploys.of(
                        sidecar.list("/api/v1/drains", DrainsJson.Drain.class), settings.node()));
        List<String> alone = target.alone();
        boolean goOn = anyway || alone.isEmpty() || agreed(terminal, String.join(", ", alone));
        if (!goOn) {
            terminal.say("nothing was changed; to skip the confirmation, add --anyway");
            return BAD_USAGE;
        }
        boolean throughTraefik =
                settings.templates().stream().anyMatch(template -> ProxyKind.of(template) == ProxyKind.TRAEFIK);
        // The installer's wrapper runs the user's command on the host, and gives this program one that waits for it.
        String typed = System.getenv().getOrDefault("BOLABADEN_COMMAND", String.join(" ", command));
        return new Redeployment(
                        terminal,
                        sidecar,
                        new ReplacedContainers(
                                ReplacedContainers.docker(settings, System.getenv()),
                                target,
                                Stream.concat(Stream.of(name), Stream.of(typed.split(" ")))
                                        .toList()),
                        new Redeployment.Manner(anyway || !alone.isEmpty(), throughTraefik, limit))
                .run(command, typed);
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
