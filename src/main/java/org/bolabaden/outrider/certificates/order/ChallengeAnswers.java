package org.bolabaden.outrider.certificates.order;

import java.util.List;

/** Makes the answers to an order's challenges visible to the authority, and takes them away when it is closed. */
interface ChallengeAnswers extends AutoCloseable {
    /**
     * One challenge.
     *
     * @param name without the star of a wildcard
     * @param digest the value of the TXT record, for DNS-01
     */
    record Asked(String name, String digest) {}

    /** As ACME calls it: {@code http-01} or {@code dns-01}. */
    String type();

    /** Tries what can be tried without the authority. */
    default void rehearse() throws OrderException, InterruptedException {}

    /** Returns when the authority can see all answers. */
    default void show(List<Asked> challenges) throws OrderException, InterruptedException {}

    @Override
    default void close() {}
}
