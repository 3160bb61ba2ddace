package org.bolabaden.outrider.features.fleet.peers;

/** The state of one peer in the store. */
public sealed interface StoredPeerState {
    /** The peer is alive, and its report is unchanged. */
    record Same() implements StoredPeerState {}

    /** The peer is alive, and has stored this new report. */
    record Changed(NodeReport report) implements StoredPeerState {}

    /** The peer's key is missing from the store or has expired. */
    record Absent() implements StoredPeerState {}
}
