package org.bolabaden.outrider.features.dns.records;

import java.util.List;
import java.util.Set;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;

/**
 * The state of this node's record in one record set, and the changes to make next.
 *
 * @param reason the explanation for the operator
 * @param changes the changes, which may all be made in this order before the zone is read again
 */
public record RecordSetPlan(RecordKey key, State state, String reason, List<ZoneChange> changes) {
    public RecordSetPlan {
        changes = List.copyOf(changes);
    }

    /** The state of a node's record in a record set. */
    public enum State implements LowerCaseEnum {
        /** The record exists and is correct. */
        PUBLISHED,
        /** The record is withdrawn, as it should be. */
        WITHDRAWN,
        /** The record should be withdrawn, but stays because it is the last of its name. */
        LAST,
        /** The record should be withdrawn, but waits until another node that is also leaving has decided to stay. */
        WAITING,
        /** The record set needs a change. */
        CHANGING,
        /** The record cannot be made correct without changing a record that is not this node's. */
        REFUSED,
        /** This node's address is unknown, so its existing record is left as it is. */
        UNKNOWN;

        /** Returns whether the record set is as it should be. */
        public boolean isRight() {
            return switch (this) {
                case PUBLISHED, WITHDRAWN, LAST -> true;
                case WAITING, CHANGING, REFUSED, UNKNOWN -> false;
            };
        }
    }

    static RecordSetPlan settled(RecordKey key, State state, String reason) {
        return new RecordSetPlan(key, state, reason, List.of());
    }

    static RecordSetPlan changing(RecordKey key, List<? extends ZoneChange> changes) {
        return new RecordSetPlan(key, State.CHANGING, changes.getFirst().reason(), List.copyOf(changes));
    }

    /** Returns this plan, or a refusal if its name is among the given CNAMEs, which cannot have an address. */
    public RecordSetPlan beside(Set<String> aliases) {
        return !aliases.contains(key.name())
                ? this
                : settled(
                        key,
                        State.REFUSED,
                        "the name's CNAME record cannot coexist with an address record; delete that record, or take"
                                + " the name out of dns.names");
    }
}
