package org.bolabaden.outrider.core.config.checks;

/** What the value of a header must be. */
public sealed interface ExpectedHeaderValue {
    /** The header's value must equal the text exactly. */
    record Exactly(String text) implements ExpectedHeaderValue {}

    /** The header's value must contain a match of the regular expression. */
    record Matching(Regex regex) implements ExpectedHeaderValue {}

    /**
     * Parses a plain text, or a tilde followed by a regular expression.
     *
     * @throws IllegalArgumentException when the regular expression is invalid
     */
    static ExpectedHeaderValue parse(String written) {
        return written.startsWith("~")
                ? new Matching(new Regex(written.substring(1).strip()))
                : new Exactly(written.strip());
    }
}
