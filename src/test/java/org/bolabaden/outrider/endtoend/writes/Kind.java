package org.bolabaden.outrider.endtoend.writes;

/** Where a project keeps its data. None of these may change who gets its clients. */
enum Kind {
    CONTAINER,
    VOLUME,
    /** A bind mount, beside the anonymous volume of an image's {@code VOLUME}. */
    BIND,
    /** A database in the same project, which the site names in {@code depends_on}. */
    DATABASE,
    /** A database in another project of the same host. */
    NEIGHBOUR
}
