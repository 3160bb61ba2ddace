package org.bolabaden.outrider.features.outputs.render;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.bolabaden.outrider.features.outputs.render.store.OutputState;
import org.bolabaden.outrider.features.outputs.render.store.OutputText;
import org.bolabaden.outrider.support.files.FileContent;

/**
 * Decides whether a proxy's file is replaced or left alone. It compares the rendered text, the file's content, and what
 * Outrider remembers having written. Pure.
 */
sealed interface FileOverwriteDecision {
    /** The output file already has the rendered text. */
    record Settled(OutputText text, OutputState state) implements FileOverwriteDecision {}

    /**
     * The file is to be replaced.
     *
     * @param disk its present content; empty if there is no file
     * @param origin who wrote that content
     */
    record Due(OutputText text, OutputState state, Optional<FileContent> disk, Origin origin)
            implements FileOverwriteDecision {}

    /**
     * A file that Outrider did not write is left alone.
     *
     * @param lost the definitions that the rendering would lose, if the file was there before Outrider's first write;
     *     empty if it was edited after Outrider wrote it
     */
    record Held(OutputText text, OutputState state, FileContent disk, List<String> lost)
            implements FileOverwriteDecision {
        public Held {
            lost = List.copyOf(lost);
        }
    }

    /** The author of the file's present content. */
    enum Origin {
        /** The output file does not exist. */
        NOBODY,
        /** The file has lost its content, as by a power cut. */
        CRASH,
        /** Outrider wrote the file. */
        US,
        /** The file was there before Outrider first wrote it. */
        PREDECESSOR,
        /** A user or another program edited the file after Outrider wrote it. */
        EDITOR
    }

    /**
     * Decides the action for one output.
     *
     * @param force true to replace a file that Outrider did not write
     * @param losses gives the definitions that a file has and the rendering lacks
     */
    static FileOverwriteDecision of(
            OutputText text,
            OutputState state,
            Optional<FileContent> disk,
            boolean force,
            Function<FileContent, List<String>> losses) {
        if (disk.isEmpty()) {
            return new Due(text, state, disk, Origin.NOBODY);
        }
        FileContent content = disk.get();
        if (content.fingerprint().equals(text.fingerprint())) {
            return new Settled(text, state);
        }
        if (state.wrote(content)) {
            return new Due(text, state, disk, Origin.US);
        }
        if (state.known() && content.isWiped()) {
            return new Due(text, state, disk, Origin.CRASH);
        }
        if (force) {
            return new Due(text, state, disk, state.known() ? Origin.EDITOR : Origin.PREDECESSOR);
        }
        List<String> lost = state.known() ? List.of() : losses.apply(content);
        return state.known() || !lost.isEmpty()
                ? new Held(text, state, content, lost)
                : new Due(text, state, disk, Origin.PREDECESSOR);
    }
}
