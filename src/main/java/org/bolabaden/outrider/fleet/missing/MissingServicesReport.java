package org.bolabaden.outrider.fleet.missing;

import java.util.List;

/**
 * The part of a node's report that is about gone names.
 *
 * @param missing the names that this node has lost
 * @param forgotten the notes that it knows, about the names of all nodes
 */
public record MissingServicesReport(List<MissingServiceNotice> missing, List<ForgottenServiceTombstone> forgotten) {

    /** The report of a node that has nothing to say, or of an earlier release. */
    public static final MissingServicesReport NONE = new MissingServicesReport(List.of(), List.of());

    public MissingServicesReport {
        missing = List.copyOf(missing);
        forgotten = List.copyOf(forgotten);
    }
}
