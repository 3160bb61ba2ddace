package org.bolabaden.outrider.discovery;

/**
 * The owner's router for a route over one scheme, HTTP or HTTPS.
 *
 * @param priority that router's priority
 * @param highest the highest priority among it and the routers that may get its requests and need the visitor's own
 *     address
 * @param tlsOptions the name of its TLS options with their provider, or {@code default}; empty if it has no TLS, or the
 *     owner does not say
 * @param beforeRedirect true for a router of plain HTTP that goes before its entry point's redirection
 */
public record OfferedLeg(int priority, int highest, String tlsOptions, HopNeeds needs, boolean beforeRedirect) {
    public OfferedLeg(int priority, int highest, String tlsOptions, HopNeeds needs) {
        this(priority, highest, tlsOptions, needs, false);
    }

    OfferedLeg with(HopNeeds other, int otherHighest) {
        return new OfferedLeg(priority, otherHighest, tlsOptions, other, beforeRedirect);
    }

    OfferedLeg asBeforeRedirect() {
        return new OfferedLeg(priority, highest, tlsOptions, needs, true);
    }
}
