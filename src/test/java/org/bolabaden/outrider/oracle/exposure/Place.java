package org.bolabaden.outrider.oracle.exposure;

/** Where a node stands, and what its owner has said about it. */
enum Place {
    /** It has a public address. */
    PUBLIC(true, true),
    /** It has only a private address, and no stranger reaches it. */
    HOME(false, false),
    /** As {@link #HOME}, but a router passes strangers on to its private address. */
    FORWARDED(false, true),
    /** As {@link #FORWARDED}, and its owner says that it is public. */
    DECLARED(true, true);

    private final boolean isPublic;
    private final boolean isReachedByStrangers;

    Place(boolean isPublic, boolean isReachedByStrangers) {
        this.isPublic = isPublic;
        this.isReachedByStrangers = isReachedByStrangers;
    }

    boolean isPublic() {
        return isPublic;
    }

    boolean isReachedByStrangers() {
        return isReachedByStrangers;
    }
}
