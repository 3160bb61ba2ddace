package org.bolabaden.outrider.certificates.order;

import java.time.Instant;

/**
 * When this node may order a set.
 *
 * @param state why not earlier, for an operator; "" if the certificate is not due
 */
record OrderTurn(Instant at, String state) {
    /** Returns the later of the two turns, or this one if they are at the same time. */
    OrderTurn orLater(OrderTurn other) {
        return other.at.isAfter(at) ? other : this;
    }
}
