package org.bolabaden.outrider.registry;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** What a container's labels say of its copies on other nodes. The order is that of strictness. */
public enum Copies {
    /** The labels say nothing. The copies are a pool, and the operator is told so. */
    UNSAID,
    /** Each node serves its visitors by its own copy, and the other nodes spread theirs. */
    POOL,
    /** All nodes send their visitors to the same copy. */
    ONE_AT_A_TIME,
    /** No other node serves the host by this copy. */
    THIS_NODE_ONLY;

    /** The request header that a {@code headers} middleware sets to say it. Traefik's API shows that, and Traefik alone accepts it. */
    public static final String HEADER = "X-Outrider-Copies";

    /** As a label has it: {@code one-at-a-time}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public Copies stricter(Copies other) {
        return compareTo(other) > 0 ? this : other;
    }

    /** Empty if that is no word for a label. */
    public static Optional<Copies> of(String word) {
        return Stream.of(POOL, ONE_AT_A_TIME, THIS_NODE_ONLY)
                .filter(one -> one.word().equalsIgnoreCase(word.strip()))
                .findFirst();
    }
}
