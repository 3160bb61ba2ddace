package org.bolabaden.outrider.cli;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.bolabaden.outrider.cli.client.SidecarClient;
import org.bolabaden.outrider.cli.command.BaseCommand;
import org.bolabaden.outrider.cli.command.GettingStartedHint;
import org.bolabaden.outrider.cli.terminal.AnsiInjectionGuard;
import org.bolabaden.outrider.cli.terminal.SanitizedCommandOutput;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.support.events.LibraryLogEventBridge;
import picocli.CommandLine;

/** Runs the command that the arguments name, and turns every failure into one line and an exit code. */
public final class CommandLineInterface {
    private CommandLineInterface() {}

    /** Runs the command and returns its exit code: 0 fine, 1 unhealthy, 2 bad usage or configuration. */
    public static int execute(String... args) {
        // Libraries log nothing. "run" turns their messages into events once it has an event log.
        LibraryLogEventBridge.silence();
        OutriderCommand root = new OutriderCommand();
        CommandLine commandLine = root.line(args);
        AnsiInjectionGuard ansi = AnsiInjectionGuard.secret();
        commandLine.setOut(new SanitizedCommandOutput(System.out, ansi));
        commandLine.setErr(new SanitizedCommandOutput(System.err, ansi));
        Help.colour(commandLine, ansi);
        commandLine.setExecutionExceptionHandler((failure, command, parsed) -> {
            String message = lacksConfiguration(failure, root)
                    ? "outrider: " + GettingStartedHint.text(root.config())
                    : message(failure);
            command.getErr().println(message);
            if (wantsJson(parsed)) {
                command.getOut().println(JsonNodeFactory.instance.objectNode().put("error", message));
            }
            return BaseCommand.BAD_USAGE;
        });
        return commandLine.execute(withCommand(commandLine, args));
    }

    private static boolean lacksConfiguration(Exception failure, OutriderCommand root) {
        Path registry = root.config().resolve("services.yaml");
        boolean mayBeTheCause = failure instanceof SidecarClient.NotRunningException
                || (failure instanceof ConfigurationException errors
                        && errors.errors().stream()
                                .allMatch(error -> error.file()
                                        .toAbsolutePath()
                                        .normalize()
                                        .equals(registry.toAbsolutePath().normalize())));
        return mayBeTheCause && new ConfigurationDirectory(root.config(), System.getenv()).isEmpty();
    }

    // Makes "run" the default command: "outrider --config DIR" means "outrider run --config DIR".
    private static String[] withCommand(CommandLine commandLine, String[] args) {
        List<String> words = Arrays.asList(args);
        boolean named = words.stream().anyMatch(commandLine.getSubcommands()::containsKey);
        boolean asksForHelp = words.stream().anyMatch(List.of("-h", "--help", "-V", "--version")::contains);
        boolean flagsOnly = words.isEmpty() || words.getFirst().startsWith("-");
        if (named || asksForHelp || !flagsOnly) {
            return args;
        }
        String[] run = new String[args.length + 1];
        run[0] = "run";
        System.arraycopy(args, 0, run, 1, args.length);
        return run;
    }

    /** With {@code --json} a program reads standard output, so an error must be printed there too. */
    private static boolean wantsJson(CommandLine.ParseResult parsed) {
        return parsed.hasMatchedOption("--json")
                || parsed.subcommands().stream().anyMatch(CommandLineInterface::wantsJson);
    }

    private static String message(Exception failure) {
        if (failure instanceof ConfigurationException errors) {
            return String.valueOf(errors.getMessage());
        }
        String text = failure.getMessage();
        return "outrider: " + (text == null ? failure.getClass().getSimpleName() : text);
    }
}
