package org.bolabaden.outrider.health.sentinel;

import java.util.Optional;

/**
 * What an offered primary has said about its settings and its data. Each is empty if the login may not ask for it.
 *
 * @param snapshots whether it has a {@code save} rule
 */
record PrimaryFacts(Optional<MinReplicas> minReplicas, Optional<Boolean> snapshots, Optional<ServerInfo> info) {
    static final PrimaryFacts NONE = new PrimaryFacts(Optional.empty(), Optional.empty(), Optional.empty());

    PrimaryFacts withMinReplicas(Optional<MinReplicas> found) {
        return new PrimaryFacts(found, snapshots, info);
    }

    PrimaryFacts withSnapshots(Optional<Boolean> found) {
        return new PrimaryFacts(minReplicas, found, info);
    }

    PrimaryFacts withInfo(ServerInfo found) {
        return new PrimaryFacts(minReplicas, snapshots, Optional.of(found));
    }

    /** Returns true if the primary is known to keep its data in memory only. */
    boolean lacksPersistence() {
        return snapshots.equals(Optional.of(false))
                && info.filter(known -> !known.appendOnly()).isPresent();
    }
}
