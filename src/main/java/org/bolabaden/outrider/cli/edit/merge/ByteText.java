package org.bolabaden.outrider.cli.edit.merge;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Text that has one character for each byte of a file. */
public final class ByteText {
    private ByteText() {}

    /** Returns the bytes of that text in UTF-8. */
    public static String of(String unicode) {
        return new String(unicode.getBytes(UTF_8), ISO_8859_1);
    }

    /** Reads the bytes as UTF-8. */
    public static String unicode(String bytes) {
        return new String(bytes.getBytes(ISO_8859_1), UTF_8);
    }

    /** Edits the bytes as UTF-8. They stay as they are if the edit changes nothing. */
    static String edited(String bytes, UnaryOperator<String> edit) {
        String before = unicode(bytes);
        String after = edit.apply(before);
        return after.equals(before) ? bytes : of(after);
    }

    /** Splits at line feeds. A carriage return stays a part of its line. */
    static List<String> lines(String text) {
        List<String> lines = List.of(text.split("\n", -1));
        return lines.getLast().isEmpty() ? lines.subList(0, lines.size() - 1) : lines;
    }

    /** Ends each line with a line feed. */
    public static String joined(List<String> lines) {
        return lines.stream().map(line -> line + "\n").collect(Collectors.joining());
    }

    static boolean hasLine(String text, Pattern beginning) {
        return lines(text).stream().anyMatch(line -> beginning.matcher(line).lookingAt());
    }

    static int indent(String line) {
        return line.length() - line.stripLeading().length();
    }

    static boolean isBlankOrComment(String line) {
        return line.isBlank() || line.stripLeading().startsWith("#");
    }
}
