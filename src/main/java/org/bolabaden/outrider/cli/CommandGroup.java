package org.bolabaden.outrider.cli;

import java.util.List;
import org.bolabaden.outrider.cli.change.ForgetPrimaryCommand;
import org.bolabaden.outrider.cli.change.ForgetServiceCommand;
import org.bolabaden.outrider.cli.change.RedeployCommand;
import org.bolabaden.outrider.cli.change.RenderCommand;
import org.bolabaden.outrider.cli.change.RollbackCommand;
import org.bolabaden.outrider.cli.everyday.DrainCommand;
import org.bolabaden.outrider.cli.everyday.EventsCommand;
import org.bolabaden.outrider.cli.everyday.ExplainCommand;
import org.bolabaden.outrider.cli.everyday.HelpCommand;
import org.bolabaden.outrider.cli.everyday.LintCommand;
import org.bolabaden.outrider.cli.everyday.RunCommand;
import org.bolabaden.outrider.cli.everyday.StatusCommand;
import org.bolabaden.outrider.cli.everyday.UndrainCommand;
import org.bolabaden.outrider.cli.external.CertificatesCommand;
import org.bolabaden.outrider.cli.external.DnsCommand;
import org.bolabaden.outrider.cli.external.NotifyCommand;
import org.bolabaden.outrider.cli.inspect.DiscoveredCommand;
import org.bolabaden.outrider.cli.inspect.DrainsCommand;
import org.bolabaden.outrider.cli.inspect.FailoversCommand;
import org.bolabaden.outrider.cli.inspect.IncidentsCommand;
import org.bolabaden.outrider.cli.inspect.ObservedCommand;
import org.bolabaden.outrider.cli.inspect.PeersCommand;
import org.bolabaden.outrider.cli.inspect.ProbeCommand;
import org.bolabaden.outrider.cli.inspect.SimulateCommand;
import org.bolabaden.outrider.cli.nodes.HostOnlyPlaceholderCommand;
import org.bolabaden.outrider.cli.nodes.NodeCommand;
import org.bolabaden.outrider.cli.reference.CompletionCommand;
import org.bolabaden.outrider.cli.reference.SchemaCommand;
import org.bolabaden.outrider.cli.reference.TemplateCommand;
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
                    ExplainCommand.class,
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
                    SimulateCommand.class,
                    DiscoveredCommand.class,
                    IncidentsCommand.class,
                    ObservedCommand.class,
                    FailoversCommand.class,
                    DrainsCommand.class,
                    PeersCommand.class),
            of(
                    "Changing what serves",
                    RenderCommand.class,
                    RollbackCommand.class,
                    RedeployCommand.class,
                    ForgetServiceCommand.class,
                    ForgetPrimaryCommand.class),
            of("Certificates, DNS and notifications", CertificatesCommand.class, DnsCommand.class, NotifyCommand.class),
            of(
                    "Installed nodes",
                    NodeCommand.class,
                    HostOnlyPlaceholderCommand.Apply.class,
                    HostOnlyPlaceholderCommand.Upgrade.class,
                    HostOnlyPlaceholderCommand.Backup.class,
                    HostOnlyPlaceholderCommand.Restore.class,
                    HostOnlyPlaceholderCommand.Uninstall.class),
            of("Reference", SchemaCommand.class, TemplateCommand.class, CompletionCommand.class, VersionCommand.class));

    private static CommandGroup of(String heading, Class<?>... commands) {
        return new CommandGroup(heading, List.of(commands));
    }

    List<String> names() {
        return commands.stream()
                .map(command -> command.getAnnotation(Command.class).name())
                .toList();
    }
}
