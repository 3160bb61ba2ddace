package org.bolabaden.outrider.certificates.order;

import java.time.Instant;

/**
 * When this node may order a set.
 *
 * @param state why not earlier, for an operator; empty: the certificate is not due
 */
record OrderTurn(Instant at, String state) {
    /** The later one; of two at the same instant, this one. */
    OrderTurn orLater(OrderTurn other) {
        return other.at.isAfter(at) ? other : this;
    }
}
