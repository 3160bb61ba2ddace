package org.bolabaden.outrider.features.outputs.render.store;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.support.files.FileContent;

/**
 * What Outrider remembers about an output, to tell its own content from a user's edit and to know
 * whether a reload is due. A write is recorded before it happens, so that a crash in between does not make Outrider's
 * own file look foreign.
 *
 * @param written the fingerprint of the last content that Outrider wrote; empty if none is known
 * @param writing the fingerprint of the content that is about to be written
 * @param structure the structure of the last content that Outrider wrote
 * @param live what the proxy is proven to have: a structure for a HAProxy with a socket, else a fingerprint; empty if
 *     unknown
 * @param at when Outrider last wrote the file
 * @param history the kept contents, the oldest first
 */
public record OutputState(
        Optional<String> written,
        Optional<String> writing,
        Optional<String> structure,
        Optional<String> live,
        Instant at,
        List<OutputHistoryEntry> history) {
    static final OutputState NONE = new OutputState(
            Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Instant.EPOCH, List.of());

    public OutputState {
        history = List.copyOf(history);
    }

    /** Returns true if Outrider remembers having written this output. */
    public boolean known() {
        return written.isPresent() || writing.isPresent();
    }

    public boolean wrote(FileContent content) {
        Optional<String> fingerprint = Optional.of(content.fingerprint());
        return written.equals(fingerprint) || writing.equals(fingerprint);
    }

    /**
     * Returns true if Outrider wrote this content, but the last version that the proxy is known to have loaded is
     * another: a reload was cut short or never came.
     */
    public boolean unproven(FileContent content) {
        Optional<String> fingerprint = Optional.of(content.fingerprint());
        boolean proven = live.equals(fingerprint) || (written.equals(fingerprint) && live.equals(structure));
        return live.isPresent() && wrote(content) && !proven;
    }

    /**
     * Recovers from a crash between writing an output and recording that write. If the file has the content that
     * Outrider was about to write, returns a record with the write marked as done; otherwise this record.
     */
    public OutputState seen(FileContent file) {
        Optional<String> fingerprint = Optional.of(file.fingerprint());
        return writing.equals(fingerprint) && !written.equals(fingerprint)
                ? new OutputState(writing, Optional.empty(), Optional.empty(), live, at, history)
                : this;
    }

    /**
     * Returns true if the version that Outrider wrote last differs from the last that the proxy is known to have
     * loaded.
     */
    public boolean isAheadOfProxy() {
        return written.isPresent() && live.isPresent() && !live.equals(structure) && !live.equals(written);
    }

    public OutputState aboutToWrite(OutputText next) {
        return new OutputState(written, Optional.of(next.fingerprint()), structure, live, at, history);
    }

    /**
     * Returns a record by which the edited file still counts as written by Outrider. It is for edits that touch only
     * the part of an output that is reserved for the user.
     */
    public OutputState edited(FileContent file) {
        return new OutputState(written, Optional.of(file.fingerprint()), structure, live, at, history);
    }

    public OutputState wrote(OutputText next, Instant now) {
        return new OutputState(
                Optional.of(next.fingerprint()), Optional.empty(), Optional.of(next.structure()), live, now, history);
    }

    /**
     * Returns what Outrider remembers about an output after it has restored an earlier version from the history.
     */
    public OutputState putBack(OutputHistoryEntry entry, Instant now) {
        return new OutputState(
                Optional.of(entry.fingerprint()), Optional.empty(), entry.structure(), live, now, history);
    }

    public OutputState live(Optional<String> mark) {
        return new OutputState(written, writing, structure, mark, at, history);
    }

    OutputState history(List<OutputHistoryEntry> entries) {
        return new OutputState(written, writing, structure, live, at, entries);
    }
}
