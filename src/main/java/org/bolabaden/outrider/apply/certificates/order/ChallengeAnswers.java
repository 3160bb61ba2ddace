package org.bolabaden.outrider.apply.certificates.order;

import java.util.List;

/** Makes the answers to an order's challenges visible to the authority, and takes them away when it is closed. */
interface ChallengeAnswers extends AutoCloseable {
    /**
     * One challenge.
     *
     * @param name the domain, without the star of a wildcard
     * @param digest the value of the TXT record, for DNS-01
     */
    record Asked(String name, String digest) {}

    /** Returns the challenge type as ACME names it: {@code http-01} or {@code dns-01}. */
    String type();

    /** Tests the challenge as far as that is possible without the authority. */
    default void rehearse() throws OrderException, InterruptedException {}

    /** Publishes the answers, and returns once the authority can see them all. */
    default void show(List<Asked> challenges) throws OrderException, InterruptedException {}

    @Override
    default void close() {}
}
