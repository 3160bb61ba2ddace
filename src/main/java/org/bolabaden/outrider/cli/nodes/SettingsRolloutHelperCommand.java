package org.bolabaden.outrider.cli.nodes;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import org.bolabaden.outrider.cli.command.BaseCommand;
import org.bolabaden.outrider.cli.edit.HostLocalAddresses;
import org.bolabaden.outrider.cli.terminal.Terminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * A step of {@code outrider apply} on copies of the nodes' files. helm-free-deploy/lib/apply/plan.sh describes their
 * directory.
 */
@Command
@RegisterForReflection
abstract class SettingsRolloutHelperCommand extends BaseCommand {
    @Parameters(index = "0", paramLabel = "DIRECTORY")
    Path directory = Path.of("");

    static Properties facts(Path node) throws IOException {
        Properties facts = new Properties();
        facts.load(new StringReader(Files.readString(node.resolve("facts"))));
        return facts;
    }

    @Command(
            name = "addresses",
            hidden = true,
            description = "Prints the host-local addresses that the planned changes would bring to a node.")
    static final class Addresses extends SettingsRolloutHelperCommand {
        @Parameters(index = "1", paramLabel = "SOURCE")
        Path source = Path.of("");

        @Override
        public Integer call() throws IOException {
            HostLocalAddresses local = new HostLocalAddresses(
                    List.copyOf(words("DOCKER_NETWORKS", source, directory)),
                    words("LOOPBACK_NAMES", source, directory),
                    words("NODES", source, directory),
                    words("LISTENING_PORTS", directory));
            HostLocalAddresses.Change change =
                    new HostLocalAddresses.Change(texts("present"), texts("next"), texts("merged"));
            List<String> found = Files.readAllLines(directory.resolve("plan")).stream()
                    .filter(step -> step.matches("(add|change) .*"))
                    .flatMap(step -> local.in(step.split(" ", 2)[1], change).stream())
                    .toList();
            Terminal terminal = terminal();
            found.forEach(line -> terminal.say("    error: " + line));
            terminal.out().flush();
            return found.isEmpty() ? FINE : UNHEALTHY;
        }

        private Map<String, String> texts(String version) throws IOException {
            return NodeConfigFilesSnapshot.read(directory.resolve(version)).texts();
        }

        /** Returns the words of a fact of those nodes. Of a word NAME=ADDRESS only the address counts. */
        private static Set<String> words(String key, Path... nodes) throws IOException {
            Set<String> words = new HashSet<>();
            for (Path node : nodes) {
                String fact = facts(node).getProperty(key, "").toLowerCase(Locale.ROOT);
                words.addAll(List.of(fact.replaceAll("\\S+=", "").split(" ")));
            }
            words.remove("");
            return words;
        }
    }

    @Command(
            name = "review",
            hidden = true,
            description = "Shows the planned changes of a node's settings, and validates the result.")
    static final class Review extends SettingsRolloutHelperCommand {
        @Option(names = "--anyway", description = "Accept unknown keys")
        boolean anyway;

        @Override
        public Integer call() throws IOException {
            Terminal terminal = terminal();
            NodeConfigFilesSnapshot present = NodeConfigFilesSnapshot.read(directory.resolve("present"));
            NodeConfigFilesSnapshot merged = NodeConfigFilesSnapshot.read(directory.resolve("merged"));
            NodeConfigFilesSnapshot next = NodeConfigFilesSnapshot.read(directory.resolve("next"));
            for (String step : Files.readAllLines(directory.resolve("plan"))) {
                String[] words = step.split(" ", 2);
                terminal.say("    " + step);
                List<String> changes = switch (words[0]) {
                    case "keep" -> merged.changesOf(words[1], next);
                    case "conflict" -> next.changesOf(words[1], present);
                    default -> merged.changesOf(words[1], present);
                };
                changes.forEach(line -> terminal.say("        " + line));
            }
            List<String> errors = merged.errors(anyway);
            errors.forEach(error -> terminal.say("    error: " + error));
            terminal.out().flush();
            return errors.isEmpty() ? FINE : UNHEALTHY;
        }
    }
}
