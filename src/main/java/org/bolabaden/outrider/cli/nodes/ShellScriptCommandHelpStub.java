package org.bolabaden.outrider.cli.nodes;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.ArrayList;
import java.util.List;
import org.bolabaden.outrider.cli.command.BaseCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * A command that needs the host's ssh and Docker, which Outrider's container does not have. The {@code outrider} that
 * bootstrap.sh puts on the host runs a script of helm-free-deploy for it. These classes put the command into help and
 * completion, and say where it works.
 */
@Command
@RegisterForReflection
public abstract class ShellScriptCommandHelpStub extends BaseCommand {
    @Override
    public Integer call() {
        String typed =
                String.join(" ", spec().root().commandLine().getParseResult().originalArgs());
        throw new IllegalStateException("this command works on a host that helm-free-deploy/bootstrap.sh has set up;"
                + " there, type: sudo outrider " + typed);
    }

    @Command(name = "add", description = "Adds a host to the fleet, over ssh.")
    static final class Add extends ShellScriptCommandHelpStub {
        @Parameters(paramLabel = "[USER@]HOST", description = "The host; also as ssh://USER@HOST:PORT")
        String host = "";

        @Option(names = "--name", description = "The node's name")
        String name = "";

        @Option(names = "--address", description = "Its private address")
        String address = "";

        @Option(names = "--public-address", description = "The address for its DNS record")
        String publicAddress = "";

        @Option(names = "--anyway", description = "Upgrade a node even if that causes downtime")
        boolean anyway;

        @Option(names = "--downgrade", description = "Allow a downgrade")
        boolean downgrade;

        @Option(names = "--public", description = "The internet reaches it, directly or indirectly")
        boolean isPublic;

        @Option(names = "--private", description = "The internet does not reach it")
        boolean isPrivate;

        @Option(names = "--profiles", description = "The host's Compose profiles, such as edge or redis")
        String profiles = "";

        @Option(names = "--container", description = "The Traefik container to use, if the host runs several")
        String container = "";

        @Option(names = "--dry-run", description = "Run the checks and print the steps, but change nothing")
        boolean dryRun;
    }

    @Command(name = "remove", description = "Drains a node, withdraws its DNS record and removes it from the fleet.")
    static final class Remove extends ShellScriptCommandHelpStub {
        @Parameters(paramLabel = "NODE")
        String node = "";

        @Option(names = "--force", description = "Remove the node even if it has the last healthy backend of a service")
        boolean force;

        @Option(names = "--now", description = "Do not wait for its DNS record's TTL to expire")
        boolean now;

        @Option(names = "--dry-run", description = "Run the checks and print the steps, but change nothing")
        boolean dryRun;
    }

    @Command(name = "address", description = "Moves this node to another private address, and tells all nodes.")
    static final class Address extends ShellScriptCommandHelpStub {
        @Parameters(paramLabel = "ADDRESS")
        String address = "";

        @Option(
                names = "--anyway",
                description = "Continue even if a container publishes a port only at the old address")
        boolean anyway;

        @Option(names = "--dry-run", description = "Run the checks and print the steps, but change nothing")
        boolean dryRun;
    }

    @Command(
            name = "sync",
            description = "Updates the trusted IPs of this host's proxies from the nodes in services.yaml.")
    static final class Sync extends ShellScriptCommandHelpStub {}

    @Command(name = "apply", description = "Applies this node's edited settings to all nodes in turn, over ssh.")
    public static final class Apply extends ShellScriptCommandHelpStub {
        @Option(names = "--dry-run", description = "Validate, and only show the differences")
        boolean dryRun;

        @Option(names = "--overwrite", paramLabel = "FILE", description = "Discard the other nodes' edits of this file")
        List<String> overwrite = new ArrayList<>();

        @Option(
                names = "--public-address",
                paramLabel = "NODE=ADDRESS",
                description = "The public IP to publish in DNS for NODE, if it has none yet")
        List<String> publicAddresses = new ArrayList<>();

        @Option(
                names = "--anyway",
                description = "Continue despite unknown keys in Traefik's files or new problems on a node")
        boolean anyway;
    }

    @Command(name = "upgrade", description = "Upgrades all nodes of the fleet in turn, over ssh.")
    public static final class Upgrade extends ShellScriptCommandHelpStub {
        @Parameters(
                paramLabel = "DIRECTORY",
                arity = "0..1",
                description = "A checkout or an unpacked release; default: the version of this node")
        String directory = "";

        @Option(names = "--image", description = "The published image of the new version")
        String image = "";

        @Option(names = "--executable", description = "An executable of the new version that was built elsewhere")
        String executable = "";

        @Option(names = "--build", description = "The build type: auto, native or jvm")
        String build = "";

        @Option(names = "--for", description = "A node's drain expires after this time")
        String time = "";

        @Option(names = "--anyway", description = "Upgrade even if that causes downtime")
        boolean anyway;

        @Option(names = "--downgrade", description = "Allow a downgrade")
        boolean downgrade;

        @Option(names = "--dry-run", description = "Print the steps, but change nothing")
        boolean dryRun;
    }

    @Command(name = "backup", description = "Writes this node's settings, secrets, certificates and Redis to a file.")
    public static final class Backup extends ShellScriptCommandHelpStub {
        @Parameters(paramLabel = "FILE", description = "The backup file, or - for standard output")
        String file = "";
    }

    @Command(name = "restore", description = "Restores a node's backup on a new host, over ssh.")
    public static final class Restore extends ShellScriptCommandHelpStub {
        @Parameters(index = "0", paramLabel = "FILE")
        String file = "";

        @Parameters(index = "1", paramLabel = "[USER@]HOST", description = "The host; also as ssh://USER@HOST:PORT")
        String host = "";

        @Option(names = "--address", description = "The host's private address")
        String address = "";

        @Option(names = "--public-address", description = "The address for its DNS record")
        String publicAddress = "";

        @Option(names = "--container", description = "The Traefik container to use, if the host runs several")
        String container = "";

        @Option(names = "--dry-run", description = "Run the checks and print the steps, but change nothing")
        boolean dryRun;
    }

    @Command(name = "uninstall", description = "Removes everything that bootstrap.sh installed on this host.")
    public static final class Uninstall extends ShellScriptCommandHelpStub {
        @Option(names = "--yes", description = "Do not ask")
        boolean yes;

        @Option(names = "--purge", description = "Delete settings and data too")
        boolean purge;

        @Option(names = "--force", description = "Uninstall even if the fleet has other nodes")
        boolean force;

        @Option(names = "--dry-run", description = "Print the steps, but change nothing")
        boolean dryRun;
    }
}
