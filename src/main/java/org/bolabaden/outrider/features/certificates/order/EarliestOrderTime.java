package org.bolabaden.outrider.features.certificates.order;

import java.time.Instant;

/**
 * The earliest time at which this node may order a certificate, with the reason.
 *
 * @param state why not earlier, for an operator; "" if the certificate is not due
 */
record EarliestOrderTime(Instant at, String state) {
    /** Returns the later of two earliest times for a certificate order, or this one if they are equal. */
    EarliestOrderTime orLater(EarliestOrderTime other) {
        return other.at.isAfter(at) ? other : this;
    }
}
