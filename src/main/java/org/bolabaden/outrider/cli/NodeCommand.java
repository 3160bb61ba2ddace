package org.bolabaden.outrider.cli;

import picocli.CommandLine.Command;

/** {@code outrider node}: the hosts of the fleet. */
@Command(
        name = "node",
        description = "Lists the nodes, adds a host to the fleet over ssh, or removes one.",
        subcommands = {
            NodeListCommand.class,
            HostCommand.Add.class,
            HostCommand.Remove.class,
            HostCommand.Sync.class,
            NodeEnterCommand.class,
            NodeEraseCommand.class
        })
final class NodeCommand extends BaseCommand {
    @Override
    public Integer call() {
        throw misused("no command given, expected list, add, remove or sync");
    }
}
