package org.bolabaden.outrider.cli.nodes;

import org.bolabaden.outrider.cli.edit.TraefikEntryPoints;
import org.bolabaden.outrider.cli.edit.TrustedNodes;
import org.bolabaden.outrider.cli.edit.merge.ByteText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** What the scripts ask about a traefik.yml on standard input. */
final class TraefikSettingsCommands {
    private TraefikSettingsCommands() {}

    @Command(name = "entry-points", hidden = true, description = "Prints the entry points of a traefik.yml.")
    static final class EntryPoints extends StdinYamlTransformCommand {
        @Override
        String filter(String file) {
            return ByteText.joined(TraefikEntryPoints.of(file));
        }
    }

    @Command(
            name = "restarts",
            hidden = true,
            description = "Prints yes if Traefik has to restart for a change of the nodes, or else no.")
    static final class Restarts extends StdinYamlTransformCommand {
        @Option(names = "--added", paramLabel = "ADDRESS", description = "The address that a node gets")
        String added = "";

        @Option(names = "--removed", paramLabel = "ADDRESS", description = "The address that a node gives up")
        String removed = "";

        @Override
        String filter(String file) {
            return TrustedNodes.in(file).changesBy(added, removed) ? "yes\n" : "no\n";
        }
    }
}
