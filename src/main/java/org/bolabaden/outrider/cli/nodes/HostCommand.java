package org.bolabaden.outrider.cli.nodes;

import io.quarkus.runtime.annotations.RegisterForReflection;
import org.bolabaden.outrider.cli.command.BaseCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * A command that needs the host's ssh and Docker, which Outrider's container does not have. The {@code outrider} that bootstrap.sh puts on
 * the host runs a script of helm-free-deploy for it. These classes put the command into help and completion, and say where it works.
 */
@Command
@RegisterForReflection
public abstract class HostCommand extends BaseCommand {
    @Override
    public Integer call() {
        String typed =
                String.join(" ", spec().root().commandLine().getParseResult().originalArgs());
        throw new IllegalStateException("this command works on a host that helm-free-deploy/bootstrap.sh has set up;"
                + " there, type: sudo outrider " + typed);
    }

    @Command(name = "add", description = "Makes a host a node of this fleet, over ssh.")
    static final class Add extends HostCommand {
        @Parameters(paramLabel = "[USER@]HOST", description = "Or ssh://USER@HOST:PORT")
        String host = "";

        @Option(names = "--name", description = "The node's name")
        String name = "";

        @Option(names = "--address", description = "Its private address")
        String address = "";

        @Option(names = "--public-address", description = "The address for its DNS record")
        String publicAddress = "";

        @Option(names = "--anyway", description = "Upgrade a node although a service is away meanwhile")
        boolean anyway;

        @Option(names = "--downgrade", description = "Also if the node runs a newer version")
        boolean downgrade;

        @Option(names = "--profiles", description = "What runs there")
        String profiles = "";

        @Option(names = "--container", description = "The container of the host's own Traefik, where several run")
        String container = "";

        @Option(names = "--dry-run", description = "Check, and only say what would be done")
        boolean dryRun;
    }

    @Command(name = "remove", description = "Drains a node, withdraws its record and has all nodes forget it.")
    static final class Remove extends HostCommand {
        @Parameters(paramLabel = "NODE")
        String node = "";

        @Option(names = "--force", description = "Also if it has the last healthy backend of a service")
        boolean force;

        @Option(names = "--now", description = "Do not wait for visitors that still have its address from DNS")
        boolean now;

        @Option(names = "--dry-run", description = "Check, and only say what would be done")
        boolean dryRun;
    }

    @Command(name = "address", description = "Moves this node to another private address, and tells all nodes.")
    static final class Address extends HostCommand {
        @Parameters(paramLabel = "ADDRESS")
        String address = "";

        @Option(names = "--anyway", description = "Also if a container publishes a port at the former address alone")
        boolean anyway;

        @Option(names = "--dry-run", description = "Check, and only say what would be done")
        boolean dryRun;
    }

    @Command(name = "sync", description = "Has this host's proxies trust the nodes that services.yaml names.")
    static final class Sync extends HostCommand {}

    @Command(name = "upgrade", description = "Upgrades all nodes of the fleet in turn, over ssh.")
    public static final class Upgrade extends HostCommand {
        @Parameters(
                paramLabel = "DIRECTORY",
                arity = "0..1",
                description = "A checkout or an unpacked release; default: the version of this node")
        String directory = "";

        @Option(names = "--image", description = "The published image of the new version")
        String image = "";

        @Option(names = "--executable", description = "An executable of the new version that was built elsewhere")
        String executable = "";

        @Option(names = "--build", description = "How the new version is built")
        String build = "";

        @Option(names = "--for", description = "A node's drain ends by itself after this time")
        String time = "";

        @Option(names = "--anyway", description = "Also if a service is away meanwhile")
        boolean anyway;

        @Option(names = "--downgrade", description = "Also if a node runs a newer version")
        boolean downgrade;

        @Option(names = "--dry-run", description = "Only say what would be done")
        boolean dryRun;
    }

    @Command(name = "backup", description = "Writes this node's settings, secrets, certificates and Redis to a file.")
    public static final class Backup extends HostCommand {
        @Parameters(paramLabel = "FILE", description = "Or - for standard output")
        String file = "";
    }

    @Command(name = "restore", description = "Makes a new host the node of a backup, over ssh.")
    public static final class Restore extends HostCommand {
        @Parameters(index = "0", paramLabel = "FILE")
        String file = "";

        @Parameters(index = "1", paramLabel = "[USER@]HOST", description = "Or ssh://USER@HOST:PORT")
        String host = "";

        @Option(names = "--address", description = "The host's private address")
        String address = "";

        @Option(names = "--public-address", description = "The address for its DNS record")
        String publicAddress = "";

        @Option(names = "--container", description = "The container of the host's own Traefik, where several run")
        String container = "";

        @Option(names = "--dry-run", description = "Check, and only say what would be done")
        boolean dryRun;
    }

    @Command(name = "uninstall", description = "Removes from this host what bootstrap.sh has made.")
    public static final class Uninstall extends HostCommand {
        @Option(names = "--yes", description = "Do not ask")
        boolean yes;

        @Option(names = "--purge", description = "Keep neither settings nor data")
        boolean purge;

        @Option(names = "--force", description = "Also if this node is one of several")
        boolean force;

        @Option(names = "--dry-run", description = "Only say what would be done")
        boolean dryRun;
    }
}
