package org.bolabaden.outrider.dns;

import java.util.List;
import java.util.Set;
import org.bolabaden.outrider.observe.Worded;

/**
 * How this node stands in one set of records, and what it would do next.
 *
 * @param reason why, for people
 * @param changes all of them may be made, in that order, before the zone is read again
 */
public record SetPlan(RecordKey key, Standing standing, String reason, List<Change> changes) {
    public SetPlan {
        changes = List.copyOf(changes);
    }

    /** How a node's record stands. */
    public enum Standing implements Worded {
        /** It is there, and right. */
        PUBLISHED,
        /** It is gone, as it shall be. */
        WITHDRAWN,
        /** It shall be gone, and stays because it is the last. */
        LAST,
        /** It shall be gone, and others that are leaving too decide first who of them stays. */
        WAITING,
        /** There is something to change. */
        CHANGING,
        /** It cannot be right without touching what is not ours. */
        REFUSED,
        /** The address is not known; what is there stays. */
        UNKNOWN;

        /** Whether the zone is as it should be. */
        public boolean isRight() {
            return switch (this) {
                case PUBLISHED, WITHDRAWN, LAST -> true;
                case WAITING, CHANGING, REFUSED, UNKNOWN -> false;
            };
        }
    }

    static SetPlan settled(RecordKey key, Standing standing, String reason) {
        return new SetPlan(key, standing, reason, List.of());
    }

    static SetPlan changing(RecordKey key, List<? extends Change> changes) {
        return new SetPlan(key, Standing.CHANGING, changes.getFirst().reason(), List.copyOf(changes));
    }

    /** The same, unless its name is one of those, which are a CNAME and so can have no address. */
    public SetPlan beside(Set<String> aliases) {
        return !aliases.contains(key.name())
                ? this
                : settled(
                        key,
                        Standing.REFUSED,
                        "the name's CNAME record allows no address beside it; delete that record, or take the name out of dns.names");
    }
}
