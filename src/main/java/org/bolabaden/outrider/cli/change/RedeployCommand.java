package org.bolabaden.outrider.cli.change;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.client.SidecarClient;
import org.bolabaden.outrider.cli.command.BaseCommand;
import org.bolabaden.outrider.cli.terminal.ProgressSpinner;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.core.config.settings.DiscoverySettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.ProxyKind;
import org.bolabaden.outrider.core.config.yaml.DurationText;
import org.bolabaden.outrider.support.process.ShellWords;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code outrider redeploy -- COMMAND} replaces containers while other nodes serve their clients, or while their
 * requests wait.
 */
@Command(
        name = "redeploy",
        customSynopsis =
                "outrider redeploy [--rollback] [--anyway] [--hold=TIME] [--timeout=TIME] [NAME] -- COMMAND...",
        description = {
            "Updates a Compose project on this node with zero downtime: drains its containers, or holds their requests if there is no"
                    + " other copy, runs the command, and restores the traffic when the new containers are healthy.",
            "Exit code: that of the command if it fails; 1 if the release has failed, or a client's request has or may have."
        })
public final class RedeployCommand extends BaseCommand {

    /** The installer's wrapper sets this to the directory in which the command was typed, and runs the command itself. */
    private static final String WRAPPER_DIRECTORY = "BOLABADEN_DIRECTORY";

    // Without a name, the parser takes the command's first word for one.
    @Parameters(
            index = "0",
            paramLabel = "NAME",
            description = "Only the containers of this site, HOST/PATH or name in Traefik (default: the whole project)")
    private String first = "";

    @Parameters(
            index = "1..*",
            paramLabel = "COMMAND",
            description = "The command that replaces the containers, such as docker compose up -d")
    private List<String> rest = List.of();

    @Option(
            names = "--rollback",
            description =
                    "Start the previous containers again if a container crashes or its page fails, while the requests still wait")
    private boolean rollback;

    @Option(
            names = "--anyway",
            description = "Accept downtime for the clients that can neither wait nor go to another node")
    private boolean anyway;

    @Option(
            names = "--hold",
            paramLabel = "TIME",
            description =
                    "How long requests may wait for a site's only container, up to 5m; then they get the maintenance page (default: 1m)")
    private @Nullable String hold;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            description = "How long to wait for sessions to end, and for the new container (default: 60s, not counting"
                    + " the time while its Docker health status is 'starting'; with --rollback, half of --hold)")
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
        HeldRequests.Times times = holdTimes();
        List<String> command = command();
        Optional<String> name = Optional.of(first).filter(_ -> command.size() == rest.size());
        NodeSettings settings = files().settings();
        SidecarClient sidecar = new SidecarClient(settings);
        RedeployScope scope = RedeployScope.find(sidecar, settings, name, project(command));
        RedeployAffectedBackends target = scope.containers().target();

        try (RedeployLease lease = ProgressSpinner.during(
                terminal,
                "asking the other nodes",
                () -> RedeployLease.take(sidecar, target.names(), scope.toHold()))) {
            List<RedeployExposure.Unheld> unheld = scope.unheld(lease);
            unheld.forEach(clients -> terminal.say(clients.sentence()));
            if (!unheld.isEmpty() && !anyway && !agreed(terminal)) {
                terminal.say("nothing was changed; to skip the confirmation, add --anyway");
                return BAD_USAGE;
            }
            boolean throughTraefik =
                    settings.templates().stream().anyMatch(template -> ProxyKind.of(template) == ProxyKind.TRAEFIK);
            HostCommands host = System.getenv().containsKey(WRAPPER_DIRECTORY)
                    ? new WrapperHostCommands(terminal)
                    : new DirectHostCommands(terminal, command);
            Redeployment.Options options = new Redeployment.Options(
                    ShellWords.line(command),
                    anyway,
                    throughTraefik,
                    deadline,
                    times,
                    settings.discovery().map(DiscoverySettings::hopBind).orElse(DiscoverySettings.USUAL_HOP_BIND));
            Optional<WayBack> wayBack =
                    rollback ? Optional.of(WayBack.of(scope.containers(), options.typed())) : Optional.empty();
            return new Redeployment(terminal, sidecar, host, lease, scope, wayBack, options).run();
        }
    }

    /** Returns the words after {@code --}. Without that, the first word is the name. */
    private List<String> command() {
        List<String> words = Stream.concat(Stream.of(first), rest.stream()).toList();
        List<String> typed = spec().commandLine().getParseResult().originalArgs();
        int named = typed.contains("--") ? words.size() - (typed.size() - typed.indexOf("--") - 1) : 1;
        if (named > 1 || named == words.size()) {
            throw misused(
                    "expected at most one name, then -- and the command, as in: outrider redeploy -- docker compose up -d");
        }
        return words.subList(named, words.size());
    }

    /** Compose takes the directory's name as the shell has it, with its symbolic links. */
    private static TypedComposeCommand project(List<String> command) {
        Map<String, String> environment = System.getenv();
        Path real = Path.of("").toAbsolutePath();
        Path directory = Optional.ofNullable(environment.get(WRAPPER_DIRECTORY))
                .map(Path::of)
                .or(() -> Optional.ofNullable(environment.get("PWD"))
                        .map(Path::of)
                        .filter(shells -> leadsTo(shells, real)))
                .orElse(real);
        return new TypedComposeCommand(command, directory, environment.getOrDefault("COMPOSE_PROJECT_NAME", ""));
    }

    private static boolean leadsTo(Path one, Path other) {
        try {
            return Files.isSameFile(one, other);
        } catch (IOException gone) {
            return false;
        }
    }

    private HeldRequests.Times holdTimes() {
        try {
            return hold == null
                    ? HeldRequests.Times.USUAL
                    : DurationText.parse(hold).map(HeldRequests.Times::of).orElseThrow(IllegalArgumentException::new);
        } catch (IllegalArgumentException wrong) {
            throw misused("--hold is '" + hold + "', expected a duration from 1s to 5m");
        }
    }

    private static boolean agreed(Terminal terminal) throws IOException {
        terminal.say("if the command stops their container, these clients get errors, and the exit code is 1");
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
