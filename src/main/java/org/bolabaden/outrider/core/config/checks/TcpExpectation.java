package org.bolabaden.outrider.core.config.checks;

import java.util.Optional;

/** What the response to a TCP check must contain. */
public sealed interface TcpExpectation {
    /** The first 64 KiB of the response must contain these bytes. */
    record Containing(EscapedBytes octets) implements TcpExpectation {}

    /** The first 16 KiB of the response must contain a match of the regular expression. */
    record Matching(Regex regex) implements TcpExpectation {}

    /**
     * Parses a text with escapes, or a tilde followed by a regular expression. Returns empty if the text is invalid.
     *
     * @throws IllegalArgumentException when the regular expression is invalid
     */
    static Optional<TcpExpectation> parse(String written) {
        return written.startsWith("~")
                ? Optional.of(new Matching(new Regex(written.substring(1).strip())))
                : EscapedBytes.parse(written).map(Containing::new);
    }
}
