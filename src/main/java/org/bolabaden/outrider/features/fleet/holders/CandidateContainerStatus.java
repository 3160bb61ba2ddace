package org.bolabaden.outrider.features.fleet.holders;

import org.bolabaden.outrider.features.fleet.ownership.ClaimedPlace;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;

/** What only its own node knows of a container that asks for a place. Every node stores the last notes of each node. */
public record CandidateContainerStatus(Kind kind, ClaimedPlace place, ApplicationCopyId id) {

    /** What is noted. */
    public enum Kind implements LowerCaseEnum {
        /** The container runs in that Compose project, which neither its claim to a host name nor the record tells. */
        RUNS,
        /** The container was refused while the holder's node could not record that, or is hidden beside the holder. */
        REFUSED,
        /** The container was served while other nodes had another holder, or may have had one. */
        SERVED_TOO,

        /** The container has held the place and is removed, although Traefik still has its router. It is no rival. */
        REMOVED
    }

    boolean says(Kind expected, ClaimedPlace at, HolderCandidate candidate) {
        return place.equals(at) && says(expected, candidate.id());
    }

    /** Returns true if this is such a note on that copy. */
    public boolean says(Kind expected, ApplicationCopyId copy) {
        return kind == expected && id.covers(copy);
    }
}
