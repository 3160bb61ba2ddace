package org.bolabaden.outrider.cli.nodes;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.command.BaseCommand;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.config.registry.LocalInterfaceAddresses;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.config.registry.settings.NodeSettings;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.config.registry.yaml.ConfigurationException;
import org.bolabaden.outrider.fleet.docker.DockerApi;
import org.bolabaden.outrider.fleet.peers.SavedPeer;
import org.bolabaden.outrider.fleet.routing.saved.RoutingStateStore;
import org.bolabaden.outrider.fleet.routing.saved.SavedRouting;
import org.bolabaden.outrider.support.observe.Event;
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
            return print(Stream.of(
                    Stream.of(ChangedDefault.values()).map(ChangedDefault::word).collect(Collectors.joining(","))));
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

        @Option(names = "--public-nodes", description = "The nodes that are public without a public address")
        String publicNodes = "";

        @Option(names = "--docker", description = "Docker's own socket")
        Path docker = Path.of("/var/run/docker.sock");

        @Override
        public Integer call() throws IOException, ConfigurationException {
            return print(ChangedDefault.findings(node(), Set.copyOf(List.of(present.split(",", -1)))).stream()
                    .flatMap(finding -> Stream.of(finding.change(), finding.fix())));
        }

        private ChangedDefault.Node node() throws IOException, ConfigurationException {
            NodeSettings settings = files().settings();
            Registry registry = files().registry(settings);
            NodeName self = registry.nameOf(settings.node());
            SavedRouting saved = settings.discovery().isEmpty() ? SavedRouting.NONE : saved(settings);
            boolean hasDocker = settings.discovery()
                    .flatMap(discovery -> discovery.docker())
                    .isPresent();
            SitesThatTurnPrivate sites = SitesThatTurnPrivate.of(
                    settings,
                    registry,
                    saved,
                    LocalInterfaceAddresses.read().all(),
                    SavedPeer.readAll(settings.stateDir()),
                    List.of(publicNodes.split(",", -1)));
            return new ChangedDefault.Node(
                    self.value(),
                    settings,
                    registry,
                    hasDocker ? SharedName.of(saved, self) : List.of(),
                    hasDocker ? new DockerApi(docker).containers() : List.of(),
                    LessProtectedCopies.of(saved, registry, sites.exposure(), Instant.now()),
                    sites,
                    ListedSitesThatClose.of(settings, registry));
        }

        private static SavedRouting saved(NodeSettings settings) throws IOException {
            List<Event> unreadable = new ArrayList<>();
            SavedRouting saved = new RoutingStateStore(settings.stateDir(), unreadable::add).last();
            if (!unreadable.isEmpty()) {
                throw new IOException(
                        "a file in " + settings.stateDir() + " cannot be read; restart Outrider, which writes it anew");
            }
            return saved;
        }
    }
}
