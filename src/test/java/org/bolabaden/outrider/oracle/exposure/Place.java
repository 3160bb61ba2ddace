package org.bolabaden.outrider.oracle.exposure;

import java.util.Optional;

/** Where a node stands, and what its owner has said about it. */
enum Place {
    /** Strangers reach its public address. */
    PUBLIC(Way.DIRECT, Optional.of(true)),
    /** As {@link #PUBLIC}, but its Traefik believes no node about a client's address. */
    UNTRUSTING(Way.DIRECT, Optional.of(true)),
    /** A router passes strangers on to its private address. */
    NAT(Way.FORWARDED, Optional.of(true)),
    NAT_UNSAID(Way.FORWARDED, Optional.empty()),
    /** A TCP load balancer passes strangers on, so they all come from its private address. */
    BALANCED(Way.BALANCED, Optional.of(true)),
    /** It has only a private address, and no stranger reaches it. */
    HOME(Way.NONE, Optional.of(false)),
    /** It has a public address, at which its firewall closes the ports 80 and 443. */
    WALLED(Way.CLOSED, Optional.of(false)),
    WALLED_UNSAID(Way.CLOSED, Optional.empty()),
    /** As {@link #WALLED_UNSAID}. Its Traefik runs, but its Outrider has never started. */
    SILENT(Way.CLOSED, Optional.empty());

    /** How strangers get to a node. */
    enum Way {
        DIRECT,
        FORWARDED,
        BALANCED,
        CLOSED,
        NONE
    }

    private final Way way;
    private final Optional<Boolean> word;

    Place(Way way, Optional<Boolean> word) {
        this.way = way;
        this.word = word;
    }

    Way way() {
        return way;
    }

    /** The value of {@code public} in its watcher.yaml. */
    Optional<Boolean> word() {
        return word;
    }

    boolean saysPublic() {
        return word.orElse(false);
    }

    boolean saysPrivate() {
        return !word.orElse(true);
    }

    /** Whether the client can ask this node's Outrider for a site. */
    boolean isAskedBy(Client client) {
        return switch (client) {
            case GUEST, OWNER -> this != SILENT;
            case BALANCED -> way == Way.BALANCED;
            case STRANGER, LIAR, TRAVELLER -> way == Way.DIRECT || way == Way.FORWARDED;
        };
    }
}
