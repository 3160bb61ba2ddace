package org.bolabaden.outrider.support.process;

import java.util.List;
import java.util.stream.Collectors;

/** Writes words as a POSIX shell reads them. Pure. */
public final class ShellWords {

    private ShellWords() {}

    public static String quoted(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }

    /** Returns the command as its user would type it, with quotes only where they are needed. */
    public static String line(List<String> command) {
        return command.stream()
                .map(word -> word.matches("[\\w@%+=:,./-]+") ? word : quoted(word))
                .collect(Collectors.joining(" "));
    }
}
