package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.OutriderCommand;
import org.bolabaden.outrider.deployment.ManualPage.Example;
import org.bolabaden.outrider.support.http.PlainHttpServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/**
 * Every command in the manual runs. Those that want no sidecar do so for real, on the manual's usual services, whose
 * backends are servers of this test. All others are parsed. {@code HowToPagesIT} runs the commands that are shown with
 * their output.
 */
@Timeout(60)
class ManualCommandsTest {
    private static final Set<String> WANT_NO_SIDECAR =
            Set.of("lint", "explain", "schema", "template", "version", "completion");
    private static final CommandLine COMMANDS = new OutriderCommand().line();
    private static final List<PlainHttpServer> SERVERS = new ArrayList<>();

    @TempDir
    static Path directory;

    /** Bound and not listening: a command that looks for a sidecar there is refused. */
    private static Socket noSidecar;

    static List<ManualPage> pages() throws IOException {
        return ManualPage.all();
    }

    @BeforeAll
    static void writeTheFiles() throws IOException {
        noSidecar = new Socket();
        noSidecar.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        Files.writeString(directory.resolve("services.yaml"), """
                version: 1
                http:
                  www.example.org: {aliases: [shop.example.org, wiki.example.org], backends: ["127.0.0.1:%d"]}
                tcp:
                  redis-main: {port: 16379, backends: ["127.0.0.1:%d"]}
                """.formatted(server(), server()));
        Files.writeString(directory.resolve("watcher.yaml"), """
                api: {listen: "127.0.0.1:%d", socket: off}
                state_dir: %s
                templates: [{input: "builtin:traefik-http", output: %s/outrider.yaml}]
                """.formatted(
                        noSidecar.getLocalPort(), directory.resolve("state"), directory));
    }

    private static int server() {
        SERVERS.add(new PlainHttpServer(exchange -> PlainHttpServer.respond(exchange, 200, "")));
        return SERVERS.getLast().port();
    }

    @AfterAll
    static void stop() throws IOException {
        SERVERS.forEach(PlainHttpServer::close);
        SERVERS.clear();
        noSidecar.close();
    }

    @ParameterizedTest
    @MethodSource("pages")
    void everyCommandRuns(ManualPage page) throws IOException {
        for (ShellCommand command : typed(page)) {
            if (command.program().matches("(\\./)?(outrider|demo)")) {
                run(command);
            } else if (command.program().matches("\\.?[\\w-]*/.*")) {
                assertKnown(command);
            }
        }
    }

    /**
     * {@code outrider drain NODE --wait}: with capitals and brackets there is nothing to run, but the words have to be
     * right.
     */
    @ParameterizedTest
    @MethodSource("pages")
    void everyOptionThatIsMentionedExists(ManualPage page) {
        page.inline().stream()
                .filter(code -> code.matches("outrider [a-z][a-z-]*( .*)?"))
                .forEach(mentioned -> {
                    CommandLine command = COMMANDS;
                    for (String word : mentioned.substring("outrider ".length()).split("[\\[\\]\\\\ |,=]+")) {
                        if (word.startsWith("-")) {
                            assertThat(command.getCommandSpec().optionsMap())
                                    .as(mentioned)
                                    .containsKey(word);
                        } else if (command.getSubcommands().containsKey(word)) {
                            command = command.getSubcommands().get(word);
                        }
                    }
                    assertThat(command).as("the command in '%s'", mentioned).isNotSameAs(COMMANDS);
                });
    }

    /** A command that is shown with its output has a prompt before it. */
    @ParameterizedTest
    @MethodSource("pages")
    void everyCommandWithAPromptIsUnderstood(ManualPage page) {
        page.examples().stream()
                .filter(example -> example.language().equals("console"))
                .flatMap(example -> example.text().lines())
                .filter(line -> line.matches("\\w*\\$ .*"))
                .flatMap(line -> ShellCommand.of(line.substring(line.indexOf("$ ") + 2)).stream())
                .filter(command -> command.program().equals("outrider"))
                .forEach(command -> COMMANDS.parseArgs(command.arguments().toArray(String[]::new)));
    }

    /** What stands in its fences, and between backticks if it is a whole command. */
    private static List<ShellCommand> typed(ManualPage page) {
        Stream<String> fenced = page.examples().stream()
                .filter(example -> example.language().equals("sh"))
                .map(Example::text);
        Stream<String> inline = page.inline().stream().filter(code -> isWhole(code));
        return Stream.concat(fenced, inline)
                .flatMap(text -> ShellCommand.of(text).stream())
                .distinct()
                .toList();
    }

    private static boolean isWhole(String code) {
        try {
            return code.matches("outrider [a-z][^A-Z\\[\\]…|]*")
                    && COMMANDS.parseArgs(code.substring("outrider ".length()).split(" "))
                            .hasSubcommand();
        } catch (CommandLine.ParameterException mentioned) {
            return false;
        }
    }

    private static void run(ShellCommand command) {
        List<String> words = new ArrayList<>(command.arguments());
        if (command.program().endsWith("demo")) {
            words.addFirst("demo");
        }
        CommandLine.ParseResult parsed = COMMANDS.parseArgs(words.toArray(String[]::new));
        String name = parsed.hasSubcommand() ? parsed.subcommand().commandSpec().name() : "";
        // apply needs an installed host.
        if (WANT_NO_SIDECAR.contains(name)
                || words.contains("--dry-run") && !name.equals("apply")
                || name.equals("render") && words.contains("--diff")) {
            StringWriter said = new StringWriter();
            words.addAll(List.of("--config", directory.toString()));
            int exit = new OutriderCommand()
                    .line()
                    .setOut(new PrintWriter(said, true))
                    .setErr(new PrintWriter(said, true))
                    .execute(words.toArray(String[]::new));
            assertThat(exit).as("%s%n%s", command, said).isEqualTo(words.contains("--diff") ? 1 : 0);
        }
    }

    /** A script of the checkout that has these options, or Maven with tests that there are. */
    private static void assertKnown(ShellCommand command) throws IOException {
        Path script = Path.of(command.program());
        if (script.isAbsolute()) {
            return;
        }
        assertThat(script).as("%s", command).isExecutable();
        String text = command.program().startsWith("bench/") ? textBelow(Path.of("bench")) : Deployment.text(script);
        for (String word : command.arguments()) {
            if (word.startsWith("--")) {
                assertThat(text).as("%s", command).contains(word.replaceAll("=.*", ""));
            } else if (word.matches("-D(it\\.)?test=[A-Za-z]+")) {
                assertThat(Path.of("src/test/java"))
                        .as("%s", command)
                        .isDirectoryRecursivelyContaining("glob:**/" + word.substring(word.indexOf('=') + 1) + ".java");
            }
        }
    }

    private static String textBelow(Path programs) throws IOException {
        try (Stream<Path> files = Files.walk(programs)) {
            return String.join(
                    "\n",
                    files.filter(file -> Files.isExecutable(file) && Files.isRegularFile(file)
                                    || file.toString().endsWith(".py"))
                            .map(Deployment::text)
                            .toList());
        }
    }
}
