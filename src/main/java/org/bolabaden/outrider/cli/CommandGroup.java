package org.bolabaden.outrider.cli;

import java.util.List;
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
                    FailoversCommand.class,
                    DrainsCommand.class,
                    PeersCommand.class),
            of(
                    "Changing what serves",
                    RenderCommand.class,
                    RollbackCommand.class,
                    RedeployCommand.class,
                    ForgetCommand.class,
                    ForgetPrimaryCommand.class),
            of("Certificates, DNS and notifications", CertificatesCommand.class, DnsCommand.class, NotifyCommand.class),
            of(
                    "Nodes that the installer has made",
                    NodeCommand.class,
                    HostCommand.Upgrade.class,
                    HostCommand.Backup.class,
                    HostCommand.Restore.class,
                    HostCommand.Uninstall.class),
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
