package org.bolabaden.outrider.cli.change;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Scanner;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.client.SidecarClient;
import org.bolabaden.outrider.cli.command.BaseCommand;
import org.bolabaden.outrider.cli.terminal.ProgressSpinner;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.core.config.settings.DiscoverySettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.ProxyKind;
import org.bolabaden.outrider.core.config.yaml.DurationText;
import org.bolabaden.outrider.features.fleet.docker.ContainerRun;
import org.bolabaden.outrider.support.observe.PrintableText;
import org.bolabaden.outrider.support.process.ProcessRunner;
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

    /**
     * Asks the installer's wrapper, {@code helm-free-deploy/outrider/command.in}, since Outrider's own container may not use
     * Docker. Each request is a line on standard output, and its exit code a line on standard input. Any other line, or the end of
     * the input, says that the user has pressed Ctrl-C.
     */
    static final class WrapperHostCommands implements HostCommands {

        private final Terminal terminal;
        private final BlockingQueue<Integer> exitCodes = new LinkedBlockingQueue<>();

        /** Begins to listen. Ctrl-C interrupts the caller's thread. */
        WrapperHostCommands(Terminal terminal) {
            this.terminal = terminal;
            Thread worker = Thread.currentThread();
            Thread.ofPlatform().daemon().name("wrapper").start(() -> {
                new Scanner(System.in, StandardCharsets.UTF_8)
                        .tokens()
                        .takeWhile(line -> line.matches("[0-9]{1,3}"))
                        .map(Integer::valueOf)
                        .forEach(exitCodes::add);
                worker.interrupt();
            });
        }

        private int ask(String request) throws InterruptedException {
            terminal.err().flush();
            System.out.println(request);
            System.out.flush();
            return exitCodes.take();
        }

        @Override
        public int runCommand() throws InterruptedException {
            return ask("run");
        }

        @Override
        public void printLog(ContainerRun container) throws InterruptedException {
            var _ = ask("logs " + container.id());
        }

        @Override
        public boolean passesHealthCheck(ContainerRun container) throws InterruptedException {
            return ask("check " + container.id()) == 0;
        }
    }

    /** Runs the commands as children of this process. */
    record DirectHostCommands(Terminal terminal, List<String> command) implements HostCommands {

        private static final int LOG_LINES = 20;
        private static final int MAX_LINE = 500;
        private static final Duration TIMEOUT = Duration.ofSeconds(10);

        @Override
        public int runCommand() throws IOException, InterruptedException {
            Process process = new ProcessBuilder(command).inheritIO().start();
            try {
                return process.waitFor();
            } catch (InterruptedException stopped) {
                // Ctrl-C reaches the child too, so it gets time to clean up and to print before Outrider does.
                if (!process.waitFor(TIMEOUT)) {
                    process.destroy();
                }
                throw stopped;
            }
        }

        @Override
        public void printLog(ContainerRun container) {
            docker(List.of("logs", "--tail", String.valueOf(LOG_LINES), "--", container.name()))
                    .ifPresentOrElse(
                            ended -> ended.output()
                                    .lines()
                                    .forEach(line -> terminal.say("  " + PrintableText.line(line, MAX_LINE))),
                            () -> terminal.say("  'docker logs' could not be run"));
        }

        @Override
        public boolean passesHealthCheck(ContainerRun container) {
            return docker(Stream.concat(Stream.of("exec", container.id()), container.healthCheck().stream())
                            .toList())
                    .filter(ended -> ended.exit() == 0)
                    .isPresent();
        }

        private static Optional<ProcessRunner.Result.Ended> docker(List<String> words) {
            try (ProcessRunner runner = new ProcessRunner()) {
                List<String> all =
                        Stream.concat(Stream.of("docker"), words.stream()).toList();
                return runner.run(all, Map.of(), TIMEOUT) instanceof ProcessRunner.Result.Ended ended
                        ? Optional.of(ended)
                        : Optional.empty();
            }
        }
    }
}
