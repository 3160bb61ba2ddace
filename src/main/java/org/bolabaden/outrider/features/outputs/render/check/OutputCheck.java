package org.bolabaden.outrider.features.outputs.render.check;

import java.util.List;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModel;

/**
 * Validates newly rendered texts before they replace a proxy's files. Blocks for at most a time limit of its own; never
 * changes a file.
 */
@FunctionalInterface
public interface OutputCheck {
    /**
     * Judges all candidates of one proxy together, because one may refer to another.
     *
     * @return one line for the user for each error, with its place in the output if that is known; empty if all pass
     */
    List<String> errors(List<CandidateOutput> candidates);

    /**
     * Returns the named definitions that a file has and its replacement lacks, in the file's order, such as
     * {@code frontend stats}. For a file that Outrider wrote (see {@link RenderedFileHeader}), returns only those that a user must
     * have added.
     */
    default List<String> lost(String before, String after) {
        return List.of();
    }

    /**
     * Adds to the template's model what depends on this machine or on the previous file, such as IPv6 support and the
     * user's own sections.
     */
    default TemplateModel complete(TemplateModel model, PreviousOutput previous) {
        return model;
    }

    /** Returns true if a file differs from the text that Outrider wrote only in the user's part. */
    default boolean sameButForUsersPart(String written, String file) {
        return false;
    }
}
