package org.bolabaden.outrider.features.fleet.docker;

import java.time.Instant;

/**
 * A text file as a container would read it now.
 *
 * @param changed when it was last written, in whole seconds
 */
public record FileInContainer(String text, Instant changed) {
    /** Leaves out the file's content, which may hold a token. */
    @Override
    public String toString() {
        return "a file of " + changed;
    }
}
