package org.bolabaden.outrider.core.health.sentinel.replies;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * A Redis server's response to {@code ROLE}. It proves nothing alone: a former primary that returns says master for 10
 * s.
 */
public sealed interface RedisRole {
    /** Returns how many synchronised replicas a primary is known to have. */
    default int replicas() {
        return this instanceof Master(Optional<Offsets> offsets) && offsets.isPresent()
                ? offsets.get().acknowledged().size()
                : 0;
    }

    /**
     * The server is a primary and takes writes.
     *
     * @param offsets its replication offsets; empty if unknown
     */
    record Master(Optional<Offsets> offsets) implements RedisRole {
        public Master() {
            this(Optional.empty());
        }
    }

    /**
     * How far a primary's replication has come, in bytes.
     *
     * @param acknowledged the offsets of the connected replicas, the furthest first
     */
    record Offsets(long written, List<Long> acknowledged) {

        public Offsets {
            // A primary is asked five times a second, so this uses no stream.
            List<Long> sorted = new ArrayList<>(acknowledged);
            sorted.sort(Comparator.reverseOrder());
            acknowledged = List.copyOf(sorted);
        }

        /** Returns the offset that this many replicas have reached; -1 if fewer are connected. */
        public long acknowledgedBy(int replicas) {
            return replicas > acknowledged.size() ? -1 : acknowledged.get(replicas - 1);
        }
    }

    /**
     * The server is a replica.
     *
     * @param of its primary; spelled as in the registry if that server is a listed backend
     * @param linked whether it is connected to its primary
     */
    record Replica(Endpoint of, boolean linked) implements RedisRole {}
}
