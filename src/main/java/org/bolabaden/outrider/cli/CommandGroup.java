package org.bolabaden.outrider.cli;

import java.util.List;
import org.bolabaden.outrider.cli.change.ClearSavedRedisPrimaryCommand;
import org.bolabaden.outrider.cli.change.ForgetServiceCommand;
import org.bolabaden.outrider.cli.change.RedeployCommand;
import org.bolabaden.outrider.cli.change.RenderCommand;
import org.bolabaden.outrider.cli.change.RollbackCommand;
import org.bolabaden.outrider.cli.everyday.DrainCommand;
import org.bolabaden.outrider.cli.everyday.EventsCommand;
import org.bolabaden.outrider.cli.everyday.ExplainRoutingCommand;
import org.bolabaden.outrider.cli.everyday.HelpCommand;
import org.bolabaden.outrider.cli.everyday.LintCommand;
import org.bolabaden.outrider.cli.everyday.RunCommand;
import org.bolabaden.outrider.cli.everyday.StatusCommand;
import org.bolabaden.outrider.cli.everyday.UndrainCommand;
import org.bolabaden.outrider.cli.external.CertificatesCommand;
import org.bolabaden.outrider.cli.external.DnsCommand;
import org.bolabaden.outrider.cli.external.NotifyCommand;
import org.bolabaden.outrider.cli.inspect.DrainsCommand;
import org.bolabaden.outrider.cli.inspect.DryRunReportCommand;
import org.bolabaden.outrider.cli.inspect.FailoversCommand;
import org.bolabaden.outrider.cli.inspect.IncidentsCommand;
import org.bolabaden.outrider.cli.inspect.ListDiscoveredRoutesCommand;
import org.bolabaden.outrider.cli.inspect.PeersCommand;
import org.bolabaden.outrider.cli.inspect.ProbeCommand;
import org.bolabaden.outrider.cli.inspect.SimulateOutageCommand;
import org.bolabaden.outrider.cli.nodes.NodeCommand;
import org.bolabaden.outrider.cli.nodes.ShellScriptCommandHelpStub;
import org.bolabaden.outrider.cli.reference.CompletionCommand;
import org.bolabaden.outrider.cli.reference.PrintBuiltInTemplateCommand;
import org.bolabaden.outrider.cli.reference.PrintJsonSchemaCommand;
import org.bolabaden.outrider.cli.reference.VersionCommand;
import org.bolabaden.outrider.cli.start.CheckTraefikCommand;
import org.bolabaden.outrider.cli.start.DemoBackendCommand;
import org.bolabaden.outrider.cli.start.DemoCommand;
import org.bolabaden.outrider.cli.start.ImportCommand;
import picocli.CommandLine.Command;

/** Commands that the help lists under one heading. */
record CommandGroup(String heading, List<Class<?>> commands) {
    /** All commands, in the order of the help. */
    static final List<CommandGroup> ALL = List.of(
            of(
                    "Everyday",
                    StatusCommand.class,
                    ExplainRoutingCommand.class,
                    EventsCommand.class,
                    LintCommand.class,
                    DrainCommand.class,
                    UndrainCommand.class,
                    RunCommand.class,
                    HelpCommand.class),
            of(
                    "Getting started",
                    DemoCommand.class,
                    DemoBackendCommand.class,
                    ImportCommand.class,
                    CheckTraefikCommand.class),
            of(
                    "Looking closer",
                    ProbeCommand.class,
                    SimulateOutageCommand.class,
                    ListDiscoveredRoutesCommand.class,
                    IncidentsCommand.class,
                    DryRunReportCommand.class,
                    FailoversCommand.class,
                    DrainsCommand.class,
                    PeersCommand.class),
            of(
                    "Changing what serves",
                    RenderCommand.class,
                    RollbackCommand.class,
                    RedeployCommand.class,
                    ForgetServiceCommand.class,
                    ClearSavedRedisPrimaryCommand.class),
            of("Certificates, DNS and notifications", CertificatesCommand.class, DnsCommand.class, NotifyCommand.class),
            of(
                    "Installed nodes",
                    NodeCommand.class,
                    ShellScriptCommandHelpStub.Apply.class,
                    ShellScriptCommandHelpStub.Upgrade.class,
                    ShellScriptCommandHelpStub.Backup.class,
                    ShellScriptCommandHelpStub.Restore.class,
                    ShellScriptCommandHelpStub.Uninstall.class),
            of(
                    "Reference",
                    PrintJsonSchemaCommand.class,
                    PrintBuiltInTemplateCommand.class,
                    CompletionCommand.class,
                    VersionCommand.class));

    private static CommandGroup of(String heading, Class<?>... commands) {
        return new CommandGroup(heading, List.of(commands));
    }

    List<String> names() {
        return commands.stream()
                .map(command -> command.getAnnotation(Command.class).name())
                .toList();
    }
}
