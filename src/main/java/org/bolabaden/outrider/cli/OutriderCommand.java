package org.bolabaden.outrider.cli;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.cli.command.BaseCommand;
import org.bolabaden.outrider.cli.everyday.HelpCommand;
import org.bolabaden.outrider.cli.reference.CompletionCommand;
import org.bolabaden.outrider.cli.reference.VersionCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The root command. It has the options that all commands share. */
@Command(
        name = "outrider",
        mixinStandardHelpOptions = true,
        scope = ScopeType.INHERIT,
        versionProvider = VersionCommand.Provider.class,
        description = "Health checks, load balancing and failover for HAProxy and Traefik.",
        synopsisSubcommandLabel = "COMMAND",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:all is well",
            "1:a service, backend or node is unhealthy",
            "2:invalid usage or configuration, or the sidecar is unreachable"
        })
public final class OutriderCommand extends BaseCommand {

    private static final List<Class<?>> COMMANDS = CommandGroup.ALL.stream()
            .flatMap(group -> group.commands().stream())
            .toList();

    @Option(
            names = {"-c", "--config"},
            paramLabel = "DIR",
            scope = ScopeType.INHERIT,
            defaultValue = "${env:OUTRIDER_CONFIG:-/etc/bolabaden}",
            description = "Configuration directory (OUTRIDER_CONFIG; default: ${DEFAULT-VALUE})")
    private Path config = Path.of("/etc/bolabaden");

    /**
     * Builds the command line for these arguments. If they name a command, only that one is added, since building all
     * of them takes several times as long as most commands do.
     */
    public CommandLine line(String... args) {
        CommandLine line = new CommandLine(this).setExpandAtFiles(false);
        named(List.of(args)).map(List::<Class<?>>of).orElse(COMMANDS).forEach(line::addSubcommand);
        Help.group(line);
        return line;
    }

    /** Returns the command that the arguments begin with, unless it needs the others. */
    private static Optional<Class<?>> named(List<String> words) {
        int at = !words.isEmpty() && List.of("-c", "--config").contains(words.getFirst()) ? 2 : 0;
        return COMMANDS.stream()
                .filter(command -> at < words.size()
                        && command.getAnnotation(Command.class).name().equals(words.get(at)))
                .filter(command -> command != CompletionCommand.class && command != HelpCommand.class)
                .findFirst();
    }

    Path config() {
        return config;
    }

    /** Reached only without a command. {@code outrider} alone has already been turned into {@code outrider run}. */
    @Override
    public Integer call() {
        throw misused("no command given");
    }
}
