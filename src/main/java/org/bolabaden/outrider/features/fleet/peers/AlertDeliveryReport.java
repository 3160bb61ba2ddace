package org.bolabaden.outrider.features.fleet.peers;

import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;

/**
 * What a node tells its peers about one of its receivers of messages.
 *
 * @param receiver a hash that is equal on all nodes that send to the same place
 * @param ticket the node's place in the queue of senders, from a few seconds before a message until the attempt has
 *     ended; otherwise 0
 * @param delivered what the receiver has accepted, from this node or from a peer that said so
 */
public record AlertDeliveryReport(String receiver, long ticket, List<Delivered> delivered) {
    /** A node reports no more faults than this for a receiver. Each node sends the others itself. */
    public static final int MAX_FAULTS = 1_000;

    /** Joins the reports on two entries of {@code notify} that lead to the same place. */
    AlertDeliveryReport and(AlertDeliveryReport other) {
        return new AlertDeliveryReport(
                receiver,
                Math.max(ticket, other.ticket),
                Stream.concat(delivered.stream(), other.delivered.stream()).toList());
    }

    /**
     * One fault of which the receiver knows.
     *
     * @param fault a hash that is equal on all nodes that see the fault
     * @param incident tells this occurrence from earlier ones without a clock; the faults of one root cause share it
     * @param level the level at which it was delivered
     * @param messages how often it was delivered, with the repetitions
     */
    public record Delivered(String fault, String incident, Phase phase, Event.Level level, int messages) {
        public Delivered in(Phase next) {
            return new Delivered(fault, incident, next, level, messages);
        }
    }

    /** How far a delivered fault has come. */
    public enum Phase implements LowerCaseEnum {
        /** The node still sees the fault. */
        OPEN,
        /** The node has seen its end, and the receiver does not know that yet. */
        ENDED,
        /** The receiver has had the recovery, or the fault was a one-off event. */
        CLEARED
    }
}
