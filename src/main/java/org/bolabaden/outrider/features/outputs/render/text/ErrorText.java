package org.bolabaden.outrider.features.outputs.render.text;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.bolabaden.outrider.support.observe.PrintableText;
import org.jspecify.annotations.Nullable;

/** Describes a failure in one line of bounded length, which stays the same as long as the fault does. */
public final class ErrorText {
    public static final String NOT_WRITTEN = ": cannot be written: ";

    private static final int MAX_ERRORS = 10;
    private static final int MAX_ERROR_LENGTH = 300;

    private ErrorText() {}

    /** Why a file could not be read or written. */
    public static String reason(IOException fault) {
        return switch (fault) {
            case NoSuchFileException missing -> "no such file or directory";
            case AccessDeniedException denied -> "permission denied";
            case FileSystemException named -> orClass(named.getReason(), fault);
            default -> orClass(fault.getMessage(), fault);
        };
    }

    private static String orClass(@Nullable String text, IOException fault) {
        return text == null ? fault.getClass().getSimpleName() : line(text);
    }

    /** Why an output could not be written, with what to do. */
    public static String notWritten(Path output, IOException fault) {
        String reason = reason(fault);
        String remedy = switch (fault) {
            case NoSuchFileException missing ->
                "make the directory " + output.toAbsolutePath().getParent();
            case AccessDeniedException denied -> "let Outrider's user write the file and its directory";
            default -> remedy(reason);
        };
        return output + NOT_WRITTEN + reason + (remedy.isEmpty() ? "" : "; " + remedy);
    }

    private static String remedy(String reason) {
        if (reason.contains("No space") || reason.contains("quota")) {
            return "make room on its file system";
        }
        return reason.contains("Read-only") ? "mount its file system writable" : "";
    }

    /** Joins the first ten errors into one line, each shortened. */
    public static String joined(List<String> errors) {
        String first = errors.stream().limit(MAX_ERRORS).map(ErrorText::line).collect(Collectors.joining("; "));
        int more = errors.size() - MAX_ERRORS;
        return more > 0 ? first + "; and " + more + " more" : first;
    }

    /** Joins the first ten names into one line, each shortened. */
    public static String listed(List<String> names) {
        String first = names.stream().limit(MAX_ERRORS).map(ErrorText::line).collect(Collectors.joining(", "));
        int more = names.size() - MAX_ERRORS;
        return more > 0 ? first + " and " + more + " more" : first;
    }

    public static String line(String text) {
        String line = text.replaceAll("\\s+", " ").strip();
        return line.length() <= MAX_ERROR_LENGTH ? line : PrintableText.beginning(line, MAX_ERROR_LENGTH) + "…";
    }
}
