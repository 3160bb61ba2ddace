package org.bolabaden.outrider.core.health.sentinel.replies;

import java.util.Set;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * One Sentinel's view of a master, from its response to {@code SENTINEL MASTER}.
 *
 * @param address the primary that it names; spelled as in the registry if that server is a listed backend
 * @param epoch the epoch of that configuration
 * @param flags those of the master's flags that matter here
 */
public record SentinelMasterReply(Endpoint address, Epoch epoch, Set<Flag> flags) {
    public SentinelMasterReply {
        flags = Set.copyOf(flags);
    }

    /** Flags of a master. */
    public enum Flag {
        /** Sentinel's flag {@code s_down}: this Sentinel considers the primary down. */
        SUBJECTIVELY_DOWN,
        /** Sentinel's flag {@code o_down}: a quorum considers the primary down. */
        OBJECTIVELY_DOWN,
        /** Sentinel's flag {@code failover_in_progress}: this Sentinel leads a failover. */
        FAILOVER_IN_PROGRESS,
        /**
         * This Sentinel is about to promote a replica, or waits for that, and has not stopped the primary's writes as
         * Valkey's coordinated failover does.
         */
        REPLACING
    }

    /** Returns true if the Sentinel sees nothing wrong with the primary. */
    public boolean calm() {
        return flags.isEmpty();
    }

    public boolean names(Endpoint other) {
        return address.equals(other);
    }
}
