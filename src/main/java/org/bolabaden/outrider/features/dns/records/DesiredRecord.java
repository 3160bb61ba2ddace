package org.bolabaden.outrider.features.dns.records;

import java.net.InetAddress;
import java.util.Optional;

/** The desired state of this node's record in one record set. */
public sealed interface DesiredRecord {
    /** Returns this node's address in the record set, if it has one and knows it. */
    default Optional<InetAddress> knownAddress() {
        return switch (this) {
            case Present present -> Optional.of(present.address());
            case Withdrawn withdrawn -> withdrawn.address();
            case Unknown _ -> Optional.empty();
        };
    }

    /** The record should exist with this address. */
    record Present(InetAddress address) implements DesiredRecord {}

    /**
     * The record should not exist, unless it is the last of its name.
     *
     * @param address the address to restore if the name has no record of a living node; empty to restore nothing
     * @param reason why the record is withdrawn, for the operator
     */
    record Withdrawn(Optional<InetAddress> address, String reason) implements DesiredRecord {}

    /** This node's address is unknown, so its existing record is left as it is. */
    record Unknown(String reason) implements DesiredRecord {}
}
