package org.bolabaden.outrider.cli.terminal;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Draws on the terminal's alternate screen. The previous screen is restored when this object is closed or the program
 * ends, even by Ctrl-C.
 */
public final class AlternateScreen implements AutoCloseable {
    // These codes switch to the alternate screen and hide the cursor; END undoes both.
    private static final List<String> BEGIN = List.of("?1049h", "?25l");
    private static final List<String> END = List.of("?25h", "?1049l");
    // To avoid flicker, a frame overwrites the previous one, and then erases the rest of each line and of the screen.
    private static final String HOME = "H";
    private static final String REST_OF_SCREEN = "J";
    private static final Pattern STTY = Pattern.compile("([0-9]{1,5}) ([0-9]{1,5})\\s*");
    private static final Pattern COLOUR = Pattern.compile("\\e\\[[0-9;]*m");
    private static final Pattern SYMBOL = Pattern.compile(COLOUR.pattern() + "|.");
    private static final Pattern WORD = Pattern.compile(" *+[^ ]+");
    private static final String GOES_ON = "      ";
    private static final Size USUAL = new Size(24, 80);

    private final Terminal terminal;
    private final Thread atExit;
    private boolean closed;

    /** The size of the terminal window. Both numbers are at least 1. */
    public record Size(int lines, int columns) {}

    public AlternateScreen(Terminal terminal) {
        this.terminal = terminal;
        atExit = Thread.ofPlatform().name("screen").unstarted(this::restore);
        Runtime.getRuntime().addShutdownHook(atExit);
        writeCodes(BEGIN);
    }

    /** Returns the current size of the terminal window, or 24 by 80 if it is unknown. */
    public static Size size() {
        try {
            Process stty = new ProcessBuilder("stty", "size")
                    .redirectInput(new File("/dev/tty"))
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try (InputStream out = stty.getInputStream()) {
                return parse(new String(out.readAllBytes(), StandardCharsets.US_ASCII));
            }
        } catch (IOException noTerminal) {
            return USUAL;
        }
    }

    public static Size parse(String output) {
        Matcher size = STTY.matcher(output);
        if (!size.matches()) {
            return USUAL;
        }
        int lines = Integer.parseInt(size.group(1));
        int columns = Integer.parseInt(size.group(2));
        return lines > 0 && columns > 0 ? new Size(lines, columns) : USUAL;
    }

    /** Replaces the screen's content with as many of the lines as fit. Does nothing after the screen was closed. */
    public synchronized void show(List<String> lines, Size size) {
        if (closed) {
            return;
        }
        // Reset the colour, because the previous frame may have been cut off inside coloured text.
        StringBuilder text = new StringBuilder(terminal.ansi().of(HOME) + terminal.faint(""));
        for (int i = 0; i < Math.min(lines.size(), size.lines()); i++) {
            text.append(i == 0 ? "" : "\r\n")
                    .append(lines.get(i))
                    .append(terminal.ansi().of(AnsiInjectionGuard.REST_OF_LINE));
        }
        write(text.append(terminal.ansi().of(REST_OF_SCREEN)).toString());
    }

    /**
     * Wraps a line, between words if possible. The last column stays free, because erasing the rest of a full line
     * would erase that column too. Colour sequences have no width.
     */
    public static List<String> wrap(String line, int columns) {
        int room = Math.max(2 * GOES_ON.length(), columns - 1);
        List<String> lines = new ArrayList<>();
        StringBuilder text = new StringBuilder();
        for (String word : WORD.matcher(line.replace('\t', ' '))
                .results()
                .map(MatchResult::group)
                .toList()) {
            int width = width(word);
            for (String part : width > room - GOES_ON.length()
                    ? SYMBOL.matcher(word).results().map(MatchResult::group).toList()
                    : List.of(word)) {
                boolean fits = width(text) + width(part) <= room;
                if (!fits) {
                    lines.add(text.toString());
                    text = new StringBuilder(GOES_ON);
                }
                text.append(fits ? part : part.stripLeading());
            }
        }
        lines.add(text.toString());
        return lines;
    }

    private static int width(CharSequence text) {
        return (int) COLOUR.matcher(text).replaceAll("").codePoints().count();
    }

    private void writeCodes(List<String> codes) {
        write(codes.stream().map(terminal.ansi()::of).collect(Collectors.joining()));
    }

    private void write(String text) {
        terminal.out().print(text);
        terminal.out().flush();
    }

    private synchronized void restore() {
        if (!closed) {
            closed = true;
            writeCodes(END);
        }
    }

    @Override
    public void close() {
        restore();
        try {
            Runtime.getRuntime().removeShutdownHook(atExit);
        } catch (IllegalStateException ending) {
            // The program is already ending, and the shutdown hook has nothing left to restore.
            return;
        }
    }
}
