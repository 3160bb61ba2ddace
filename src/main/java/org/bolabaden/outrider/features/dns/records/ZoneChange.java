package org.bolabaden.outrider.features.dns.records;

/** One change of a DNS zone, which takes one call to its provider. */
public sealed interface ZoneChange {
    /** Returns the purpose of the change. */
    Purpose purpose();

    /** Returns the reason for the change, as text for the operator. */
    String reason();

    /** Returns the record that is changed: as it will be, or as it was if it is deleted. */
    ZoneRecord record();

    /** The purpose of a change to a DNS zone. */
    enum Purpose {
        /** Creates this node's record, which was missing. */
        PUBLISH,
        /** Corrects this node's record, which had other values. */
        CORRECT,
        /** Deletes a surplus record of this node. */
        TIDY,
        /** Takes over an unmarked record that has this node's address. */
        ADOPT,
        /** Marks this node's record as leaving, to tell other nodes that it is about to be deleted. */
        ANNOUNCE,
        /** Removes the leaving mark from this node's record. */
        STAY,
        WITHDRAW,
        /** Restores this node's withdrawn record, because the name has no record but those of dead nodes. */
        RESCUE,
        /** Marks a dead peer's record as leaving, to tell other nodes that it is about to be deleted. */
        ANNOUNCE_PEER,
        WITHDRAW_PEER
    }

    /** Creates a DNS record. */
    record Create(ZoneRecord record, Purpose purpose, String reason) implements ZoneChange {}

    /** Replaces the values of a DNS record. */
    record Update(ZoneRecord before, ZoneRecord record, Purpose purpose, String reason) implements ZoneChange {}

    /** Deletes a DNS record. */
    record Delete(ZoneRecord record, Purpose purpose, String reason) implements ZoneChange {}

    /** Describes the change in one line, such as {@code create www.example.org A 203.0.113.5}. */
    default String text() {
        return switch (this) {
            case Create create -> "create " + create.record();
            case Update update ->
                update.before().address().equals(update.record().address())
                        ? "update " + update.record()
                        : "update " + update.before() + " to "
                                + update.record().address().getHostAddress();
            case Delete delete -> "delete " + delete.record();
        };
    }
}
