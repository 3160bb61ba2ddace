package org.bolabaden.outrider.discovery;

/**
 * The owner's router for a route over one scheme, HTTP or HTTPS.
 *
 * @param priority that router's priority
 * @param highest the highest priority among it and the routers that may get its requests and need the visitor's own
 *     address
 * @param tlsOptions the name of its TLS options with their provider, or {@code default}; empty if it has no TLS, or the
 *     owner does not say
 */
public record OfferedLeg(int priority, int highest, String tlsOptions, HopNeeds needs) {

    OfferedLeg with(HopNeeds other, int otherHighest) {
        return new OfferedLeg(priority, otherHighest, tlsOptions, other);
    }
}
