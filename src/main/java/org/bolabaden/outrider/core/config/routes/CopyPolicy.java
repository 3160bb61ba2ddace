package org.bolabaden.outrider.core.config.routes;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How traffic is spread over the copies of a container on several nodes, according to its labels. Later constants are stricter.
 */
public enum CopyPolicy {
    /** No container is known behind the router, as with one from Traefik's files. Its copies form a pool. */
    UNSAID,
    /**
     * Each node with a copy serves its clients from that copy while it keeps up. Otherwise all copies share them.
     */
    POOL,
    /** All nodes send their clients to the same copy, and to the next one while that is down. */
    ONE_AT_A_TIME,
    /** A container's labels say nothing, so its copies may differ in their data. One project on one node gets the clients. */
    ONE_PROJECT,
    /** All nodes send their clients to the holder, and no other copy ever stands in. */
    SINGLE,
    /** Other nodes send no requests to this copy. */
    THIS_NODE_ONLY;

    /**
     * The request header by which labels say how a container's copies share traffic, as in
     * {@code X-Outrider-Copies: pool}. They set it in a {@code headers} middleware, which Traefik's API shows and which
     * Traefik accepts without Outrider.
     */
    public static final String HEADER = "X-Outrider-Copies";

    /** Returns the value as a label spells it, such as {@code one-at-a-time}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the word for the peers and the state. 0.8.0 refuses second copies by {@code own-data}. */
    public String reportedWord() {
        return switch (this) {
            case UNSAID -> "";
            case ONE_PROJECT -> "own-data";
            default -> word();
        };
    }

    /** Returns true if a label says what the copies are. */
    public boolean isSaid() {
        return this != UNSAID && this != ONE_PROJECT;
    }

    /** Returns true if all nodes send their clients to the same copy. */
    public boolean takesTurns() {
        return standsIn() || isSingle();
    }

    /** Returns true if every copy but the holder is refused. */
    public boolean isSingle() {
        return this == SINGLE || this == ONE_PROJECT;
    }

    /** Returns true if the next copy gets the clients while the first cannot serve. */
    public boolean standsIn() {
        return this == ONE_AT_A_TIME;
    }

    /** Returns true if no other node may use the copy. */
    public boolean staysAtHome() {
        return this == THIS_NODE_ONLY;
    }

    /** Returns the strictest of these settings; {@link #UNSAID} if there is none. */
    public static CopyPolicy strictest(Stream<CopyPolicy> all) {
        return all.reduce(UNSAID, CopyPolicy::stricter);
    }

    public CopyPolicy stricter(CopyPolicy other) {
        return compareTo(other) > 0 ? this : other;
    }

    /**
     * Reads the word in a peer's report, or an empty text. An unknown word of a later release is taken for the
     * strictest that is shared.
     */
    public static CopyPolicy reported(String word) {
        if (word.isEmpty()) {
            return UNSAID;
        }
        return stored(word).filter(known -> !known.staysAtHome()).orElse(SINGLE);
    }

    /** Reads a word that Outrider has written. Returns empty if it is unknown. */
    public static Optional<CopyPolicy> stored(String word) {
        return word.equals(ONE_PROJECT.reportedWord()) ? Optional.of(ONE_PROJECT) : of(word);
    }

    /** Parses the value of a label. Returns empty if the value is unknown. */
    public static Optional<CopyPolicy> of(String word) {
        return Stream.of(POOL, ONE_AT_A_TIME, SINGLE, THIS_NODE_ONLY)
                .filter(one -> one.word().equalsIgnoreCase(word.strip()))
                .findFirst();
    }
}
