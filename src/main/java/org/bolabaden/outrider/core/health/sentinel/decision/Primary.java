package org.bolabaden.outrider.core.health.sentinel.decision;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.health.sentinel.replies.Epoch;

/** The one backend of a service that may get its sessions, or the reason why there is none. */
public sealed interface Primary {
    /** Explains the state of the primary in one line for operators. */
    String reason();

    /** Returns the backends that need more than being in or out. */
    default Map<BackendId, Precaution> precautions() {
        return Map.of();
    }

    /** Returns the precaution for the offered primary itself. */
    default Optional<Precaution> hold() {
        return offered().map(precautions()::get);
    }

    /** The backend that is offered; empty: none is. */
    default Optional<BackendId> offered() {
        return this instanceof Offered one ? Optional.of(one.backend()) : Optional.empty();
    }

    /**
     * No primary is proven yet. The backends that served before Outrider started go on, and no other backend starts.
     *
     * @param serving the backends that HAProxy had ready when it first answered; a plan leaves them as they are
     */
    record Unknown(Set<BackendId> serving, String reason) implements Primary {
        public Unknown {
            serving = Set.copyOf(serving);
        }
    }

    /**
     * This backend is the primary, and no other backend gets sessions.
     *
     * @param since when it was first offered
     * @param epoch the epoch of the failover or configuration that made it primary; empty without Sentinels
     * @param proof the evidence that it is the primary
     */
    record Offered(
            BackendId backend,
            Instant since,
            Optional<Epoch> epoch,
            String proof,
            Map<BackendId, Precaution> precautions)
            implements Primary {

        public Offered(BackendId backend, Instant since, Optional<Epoch> epoch, String proof) {
            this(backend, since, epoch, proof, Map.of());
        }

        /** Returns a copy with this precaution for the primary itself. */
        public Offered held(Precaution hold) {
            Map<BackendId, Precaution> all = new HashMap<>(precautions);
            all.put(backend, hold);
            return new Offered(backend, since, epoch, proof, Map.copyOf(all));
        }

        @Override
        public String reason() {
            return proof;
        }
    }

    /**
     * No backend gets sessions: the last primary is or may be stale, and no other is proven.
     *
     * @param since when the last primary was withdrawn
     */
    record Withheld(Instant since, String reason, Map<BackendId, Precaution> precautions) implements Primary {

        public Withheld(Instant since, String reason) {
            this(since, reason, Map.of());
        }
    }

    /** The backends stay the pool that they were, until the operator says which one has the data. */
    record Pooled(String reason) implements Primary {}
}
