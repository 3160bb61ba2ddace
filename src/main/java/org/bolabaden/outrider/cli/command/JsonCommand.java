package org.bolabaden.outrider.cli.command;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.function.Consumer;
import org.bolabaden.outrider.cli.client.Json;
import org.bolabaden.outrider.cli.terminal.Terminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The base of commands that print text, or JSON if {@code --json} is given. */
@Command
@RegisterForReflection
public abstract class JsonCommand extends BaseCommand {
    @Option(names = "--json", description = "Print JSON")
    private boolean json;

    public boolean json() {
        return json;
    }

    /**
     * Prints the result as JSON or as text, and returns the exit code.
     *
     * @param result the value to print as JSON
     * @param printText prints the same result as text
     */
    public int tell(Object result, boolean healthy, Consumer<Terminal> printText) {
        Terminal terminal = terminal();
        if (json) {
            terminal.say(Json.tree(result));
        } else {
            printText.accept(terminal);
        }
        terminal.out().flush();
        return healthy ? FINE : UNHEALTHY;
    }
}
