package org.bolabaden.outrider.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * Fixes the command line where the locale is C, as in containers and cron jobs. Java then loses each character beyond
 * ASCII.
 */
public final class ArgumentEncodingFix {
    private static final String LOST = "\uFFFD";

    private ArgumentEncodingFix() {}

    /** Returns the arguments as they were typed, if that was in UTF-8. */
    public static String[] asTyped(String... decoded) {
        if (Stream.of(decoded).noneMatch(word -> word.contains(LOST))) {
            return decoded;
        }
        try {
            String[] words = Files.readString(Path.of("/proc/self/cmdline")).split("\0", -1);
            int end = words.length - 1;
            String[] typed = Arrays.copyOfRange(words, Math.max(0, end - decoded.length), end);
            return asciiOf(typed).equals(asciiOf(decoded)) ? typed : decoded;
        } catch (IOException otherEncoding) {
            return decoded;
        }
    }

    private static List<String> asciiOf(String... words) {
        return Stream.of(words).map(word -> word.replaceAll("\\P{ASCII}", "")).toList();
    }
}
