package org.bolabaden.outrider.core.health.drain;

import java.util.Set;
import org.bolabaden.outrider.core.config.values.NodeName;

/**
 * The drains and undrains that operators made on other nodes, as far as they are known. It is asked for each plan, so
 * it must never block, and any thread may call it.
 */
public interface PeerDrainSupplier {
    /** What a node without peers knows. */
    PeerDrainSupplier NONE = new PeerDrainSupplier() {
        @Override
        public Drains made() {
            return Drains.NONE;
        }

        @Override
        public Set<DrainId> revoked() {
            return Set.of();
        }

        @Override
        public boolean isKnown(NodeName node) {
            return false;
        }
    };

    /** Returns the other nodes' drains, including expired ones, each with the node that made it ({@link Drain#by}). */
    Drains made();

    /** Returns the drains that other nodes have ended but did not make. */
    Set<DrainId> revoked();

    /** Returns true if all drains that the given node made are known. */
    boolean isKnown(NodeName node);

    /** Returns the other nodes' drains with the ends that those nodes gave. */
    default Drains asReported() {
        return made();
    }

    /** Returns the copies that the other nodes keep of drains that they did not make. */
    default Drains copies() {
        return Drains.NONE;
    }

    /** Returns true if each other node has answered this process. */
    default boolean areAllHeard() {
        return true;
    }
}
