package org.bolabaden.outrider.features.outputs.render.check;

import java.util.List;

/** The result of the user's validate command for a candidate. */
public sealed interface ValidateResult {
    /** The candidate may replace its output. That is also the result if no command is configured. */
    record Passed() implements ValidateResult {}

    /**
     * The command refused the candidate.
     *
     * @param errors one line for each error
     */
    record Refused(List<String> errors) implements ValidateResult {}

    /**
     * The command was killed at its time limit, which says more about the command than about the candidate.
     *
     * @param errors the lines that describe it
     */
    record Hung(List<String> errors) implements ValidateResult {}

    /** Outrider is stopping, so the command's result is unknown. */
    record Unknown() implements ValidateResult {}
}
