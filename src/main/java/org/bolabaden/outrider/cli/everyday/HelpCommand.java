package org.bolabaden.outrider.cli.everyday;

import java.util.List;
import org.bolabaden.outrider.cli.command.BaseCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * {@code outrider help node add} prints the same as {@code outrider node add --help}. Picocli's own command goes only
 * one level deep.
 */
@Command(name = "help", description = "Explains a command, as in 'outrider help status'.")
public final class HelpCommand extends BaseCommand {
    @Parameters(
            paramLabel = "COMMAND",
            arity = "0..*",
            description = "The command to explain (default: list all" + " commands)")
    private List<String> words = List.of();

    @Override
    public Integer call() {
        CommandLine command = spec().root().commandLine();
        for (String word : words) {
            CommandLine below = command.getSubcommands().get(word);
            if (below == null) {
                throw new UnmatchedArgumentException(command, List.of(word));
            }
            command = below;
        }
        command.usage(terminal().out());
        return FINE;
    }
}
