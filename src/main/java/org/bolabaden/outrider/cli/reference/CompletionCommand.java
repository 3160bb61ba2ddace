package org.bolabaden.outrider.cli.reference;

import org.bolabaden.outrider.cli.command.BaseCommand;
import picocli.AutoComplete;
import picocli.CommandLine.Command;

/** {@code outrider completion} prints a shell completion script, for {@code source <(outrider completion)}. */
@Command(name = "completion", description = "Prints a completion script for bash and zsh.")
public final class CompletionCommand extends BaseCommand {
    @Override
    public Integer call() {
        terminal().say(AutoComplete.bash("outrider", spec().root().commandLine()));
        return FINE;
    }
}
