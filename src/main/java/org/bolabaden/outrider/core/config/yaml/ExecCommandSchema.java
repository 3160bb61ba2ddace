package org.bolabaden.outrider.core.config.yaml;

import java.util.List;
import java.util.Optional;

/** Describes a command: a program and its arguments, word by word. */
public final class ExecCommandSchema {
    // A word may not contain NUL, which no system call accepts.
    private static final ScalarSchema<String> WORD = ScalarSchema.text(
                    "a program name or argument",
                    "text of 1 to 4096 characters",
                    text -> Optional.of(text).filter(t -> !t.isEmpty() && t.length() <= 4096 && t.indexOf('\0') < 0),
                    schema -> schema.put("minLength", 1).put("maxLength", 4096))
            .ofLines();

    private ExecCommandSchema() {}

    /**
     * Returns the schema of a command.
     *
     * @param example an example for error messages, as it would be written in the file
     */
    public static Schema<List<String>> such(String example) {
        return new ListSchema<>(WORD, 1, "a list of words such as " + example + ", because no shell splits them");
    }
}
