package org.bolabaden.outrider.cli.command;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.function.Consumer;
import org.bolabaden.outrider.cli.client.ApiJsonMapper;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.core.config.yaml.DurationText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The base of commands that print text, or JSON if {@code --json} is given. */
@Command
@RegisterForReflection
public abstract class JsonOutputBaseCommand extends BaseCommand {
    @Option(names = "--json", description = "Print JSON")
    private boolean json;

    public boolean json() {
        return json;
    }

    /** Reads the value of {@code --since}, which is an age or a time. */
    protected Instant since(String text) {
        try {
            return DurationText.parse(text).map(age -> Instant.now().minus(age)).orElseGet(() -> Instant.parse(text));
        } catch (DateTimeException neither) {
            throw misused("--since is '" + text + "', expected a time such as 10m, 2h or 2026-11-28T10:00:00Z");
        }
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
            terminal.say(ApiJsonMapper.tree(result));
        } else {
            printText.accept(terminal);
        }
        terminal.out().flush();
        return healthy ? FINE : UNHEALTHY;
    }
}
