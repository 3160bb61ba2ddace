package org.bolabaden.outrider.cli.terminal;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The output streams of a command, and whether they are terminals.
 *
 * @param out standard output
 * @param err standard error
 * @param interactive whether standard output is a terminal
 * @param errInteractive whether standard error is a terminal
 * @param colours whether to colour: on a terminal, unless NO_COLOR is set
 * @param ansi the control sequences for the terminal
 */
public record Terminal(
        PrintWriter out,
        PrintWriter err,
        boolean interactive,
        boolean errInteractive,
        boolean colours,
        AnsiInjectionGuard ansi) {
    public Terminal(PrintWriter out, PrintWriter err, boolean interactive, boolean errInteractive, boolean colours) {
        this(out, err, interactive, errInteractive, colours, AnsiInjectionGuard.PLAIN);
    }

    public static Terminal of(CommandSpec spec) {
        boolean interactive = isTerminal(1);
        PrintWriter out = spec.commandLine().getOut();
        return new Terminal(
                out,
                spec.commandLine().getErr(),
                interactive,
                isTerminal(2),
                interactive && !noColour(),
                out instanceof SanitizedCommandOutput ours ? ours.ansi() : AnsiInjectionGuard.PLAIN);
    }

    /**
     * Returns a terminal that writes to standard error, for a command that leaves standard output to another program.
     */
    public Terminal toStderr() {
        return new Terminal(err, err, errInteractive, errInteractive, errInteractive && !noColour(), ansi);
    }

    /**
     * Returns a terminal for colouring text that is printed past {@link SanitizedCommandOutput}. The text must have no
     * hidden characters.
     */
    public Terminal withPlainCodes() {
        return new Terminal(out, err, interactive, errInteractive, colours);
    }

    // Asks Linux, because System.console() covers standard input and output together and differs between Java versions.
    public static boolean isTerminal(int descriptor) {
        try {
            String output = Files.readSymbolicLink(Path.of("/proc/self/fd/" + descriptor))
                    .toString();
            return output.startsWith("/dev/pts/") || output.startsWith("/dev/tty");
        } catch (IOException noProc) {
            return false;
        }
    }

    private static boolean noColour() {
        String value = System.getenv("NO_COLOR");
        return value != null && !value.isEmpty();
    }

    /** Captures the output of {@code printing}, and returns it wrapped to the given number of columns. */
    public List<String> wrapped(Consumer<Terminal> printing, int columns) {
        StringWriter text = new StringWriter();
        try (PrintWriter into = new PrintWriter(text)) {
            printing.accept(new Terminal(into, into, interactive, errInteractive, colours, ansi));
        }
        return text.toString()
                .lines()
                .flatMap(line -> AlternateScreen.wrap(ansi.printable(line), columns).stream())
                .toList();
    }

    /** Prints a line of the command's result on standard output. */
    public void say(Object line) {
        out.println(line);
    }

    /** Prints a warning or a note on standard error. */
    public void remark(@Nullable Object line) {
        err.println(line);
    }

    /** Prints the content of a file. Hidden characters are escaped only if the output is a terminal. */
    public void print(String content) {
        if (!interactive && out instanceof SanitizedCommandOutput ours) {
            ours.exactly(content);
        } else {
            out.print(content);
        }
    }

    /** Returns the control sequence that erases the current line and moves to its start. */
    public String clearLine() {
        return "\r" + ansi.of(AnsiInjectionGuard.REST_OF_LINE);
    }

    public String good(String text) {
        return paint("32", text);
    }

    public String bad(String text) {
        return paint("31", text);
    }

    public String doubtful(String text) {
        return paint("33", text);
    }

    public String faint(String text) {
        return paint("2", text);
    }

    public String strong(String text) {
        return paint("1", text);
    }

    private String paint(String code, String text) {
        return colours ? ansi.of(code + "m") + text + ansi.of("0m") : text;
    }
}
