package org.bolabaden.outrider.features.certificates.order.acme;

import java.util.List;

/** Makes the responses to an order's challenges visible to the CA, and takes them away when it is closed. */
public interface ChallengeSolver extends AutoCloseable {
    /**
     * One challenge.
     *
     * @param name the domain, without the star of a wildcard
     * @param digest the value of the TXT record, for DNS-01
     */
    record Asked(String name, String digest) {}

    /** Returns the challenge type as ACME names it: {@code http-01} or {@code dns-01}. */
    String type();

    /** Finds out, without the CA, whether the responses can be published. */
    default void prepare() throws OrderException, InterruptedException {}

    /** Adds to the CA's refusal what this node knows of the challenge. */
    default OrderException explain(OrderException refusal) {
        return refusal;
    }

    /** Publishes the responses. */
    default void show(List<Asked> challenges) throws OrderException, InterruptedException {}

    /** Waits until the CA can see all responses. It changes nothing outside, so any thread may call it. */
    default void awaitVisible() throws InterruptedException {}

    /** Returns true if the nodes must take the connections of port 80 until the CA has decided. */
    default boolean needsPort() {
        return false;
    }

    @Override
    default void close() {}
}
