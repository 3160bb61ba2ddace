package org.bolabaden.outrider.cli.nodes;

import org.bolabaden.outrider.cli.command.BaseCommand;
import picocli.CommandLine.Command;

/** {@code outrider node}: the hosts of the fleet. */
@Command(
        name = "node",
        description = "Lists the nodes, adds a host to the fleet over ssh, removes one, or changes an address.",
        subcommands = {
            NodeListCommand.class,
            ShellScriptCommandHelpStub.Add.class,
            ShellScriptCommandHelpStub.Remove.class,
            ShellScriptCommandHelpStub.Address.class,
            ShellScriptCommandHelpStub.Sync.class,
            RegistryAddNodeCommand.class,
            RegistryEraseNodeCommand.class,
            NodeStatusCommand.class,
            ListNodeFaultsCommand.class,
            ListNodeSitesCommand.class,
            ChangedDefaultsCommand.Defaults.class,
            ChangedDefaultsCommand.Affected.class,
            SharedSettingsCommand.class,
            PlanSettingsCommand.class,
            MergeEditsCommand.class,
            UpdateFileCommand.class,
            RouterEntryPointsCommand.class,
            TraefikSettingsCommands.EntryPoints.class,
            TraefikSettingsCommands.Restarts.class,
            SettingsRolloutHelperCommand.Addresses.class,
            SettingsRolloutHelperCommand.Review.class,
            StdinYamlTransformCommand.Keys.class,
            StdinYamlTransformCommand.Publish.class,
            StdinYamlTransformCommand.Readdress.class
        })
public final class NodeCommand extends BaseCommand {
    @Override
    public Integer call() {
        throw misused("no command given, expected list, add, remove, address or sync");
    }
}
