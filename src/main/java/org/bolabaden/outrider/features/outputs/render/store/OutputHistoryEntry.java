package org.bolabaden.outrider.features.outputs.render.store;

import java.time.Instant;
import java.util.Optional;

/**
 * An earlier content of an output that is kept in its history.
 *
 * @param file its name in the output's directory of the store
 * @param fingerprint the content's fingerprint
 * @param structure the fingerprint of its structure; empty if Outrider did not write it
 * @param at when it was first kept
 */
public record OutputHistoryEntry(String file, String fingerprint, Optional<String> structure, Instant at) {
    public boolean ours() {
        return structure.isPresent();
    }

    /** The number that the file's name begins with; 0 if it has none. */
    int number() {
        int dash = file.indexOf('-');
        try {
            return dash < 1 ? 0 : Integer.parseInt(file.substring(0, dash));
        } catch (NumberFormatException foreign) {
            return 0;
        }
    }
}
