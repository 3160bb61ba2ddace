package org.bolabaden.outrider.cli.nodes;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.command.BaseCommand;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The steps of an upgrade that concern the {@link ChangedDefault}s. helm-free-deploy/lib/defaults.sh calls them. */
@Command
@RegisterForReflection
abstract class ChangedDefaultsCommand extends BaseCommand {
    int print(Stream<String> lines) {
        Terminal terminal = terminal();
        lines.forEach(terminal.out()::println);
        terminal.out().flush();
        return FINE;
    }

    @Command(name = "defaults", hidden = true, description = "Prints the changed defaults that this version has.")
    static final class Defaults extends ChangedDefaultsCommand {
        @Override
        public Integer call() {
            return print(Stream.of(ChangedDefault.words().collect(Collectors.joining(","))));
        }
    }

    /** Runs beside the sidecar of an earlier version, and only reads that version's files. */
    @Command(
            name = "affected",
            hidden = true,
            description = "Prints the change and the fix for each service that this version's defaults would change.")
    static final class Affected extends ChangedDefaultsCommand {
        @Option(names = "--present", description = "What 'node defaults' of the running version prints")
        String present = "";

        @Option(names = "--docker", description = "Docker's own socket, which answers even if the filter is down")
        Path docker = Path.of("/var/run/docker.sock");

        @Override
        public Integer call() throws IOException, ConfigurationException {
            NodeSettings settings = files().settings();
            NodeBeforeUpgrade node = NodeBeforeUpgrade.read(settings, files().registry(settings), _ -> docker);
            return print(ChangedDefault.findings(node, Set.copyOf(List.of(present.split(",", -1)))).stream()
                    .flatMap(finding -> Stream.of(finding.change(), finding.fix())));
        }
    }
}
