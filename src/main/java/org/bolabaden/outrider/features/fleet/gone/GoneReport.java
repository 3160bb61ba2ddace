package org.bolabaden.outrider.features.fleet.gone;

import java.util.List;

/**
 * The part of a node's report that is about gone names.
 *
 * @param notes the names that this node has lost
 * @param forgotten the notes that it knows, about the names of all nodes
 */
public record GoneReport(List<GoneNote> notes, List<ForgottenServiceTombstone> forgotten) {

    /** The report of a node that has nothing to say, or of an earlier release. */
    public static final GoneReport NONE = new GoneReport(List.of(), List.of());

    public GoneReport {
        notes = List.copyOf(notes);
        forgotten = List.copyOf(forgotten);
    }

    /** Returns true if this report knows each note of {@code outrider forget} that is in force in the other. */
    public boolean hasForgottenAllOf(GoneReport other) {
        return other.forgotten.stream()
                .allMatch(note -> note.over() || forgotten.contains(note) || forgotten.contains(note.ended()));
    }
}
