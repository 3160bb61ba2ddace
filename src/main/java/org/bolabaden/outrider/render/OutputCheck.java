package org.bolabaden.outrider.render;

import java.util.List;

/** Judges candidates before they replace anything. Blocks for at most a time limit of its own; never changes a file. */
@FunctionalInterface
public interface OutputCheck {
    /**
     * Judges all candidates of one proxy together, because one may refer to another.
     *
     * @return one line for the user for each problem, with its place in the output if that is known; empty if all pass
     */
    List<String> problems(List<Candidate> candidates);

    /**
     * Returns the named definitions that a file has and its replacement lacks, in the file's order, such as
     * {@code frontend stats}. For a file that Outrider wrote (see {@link #isOurs}), returns only those that a user must
     * have added.
     */
    default List<String> lost(String before, String after) {
        return List.of();
    }

    /**
     * Completes the model with the facts that a rendering takes from the machine and from the text that it replaces.
     */
    default TemplateModel complete(TemplateModel model, PreviousOutput earlier) {
        return model;
    }

    /** Returns true if a file differs from the text that Outrider wrote only in the user's part. */
    default boolean sameButForUsersPart(String written, String file) {
        return false;
    }

    /** Whether a text was rendered from a built-in template, though its record may be lost. */
    static boolean isOurs(String text) {
        return text.stripLeading().startsWith("# Rendered by Outrider from ");
    }
}
