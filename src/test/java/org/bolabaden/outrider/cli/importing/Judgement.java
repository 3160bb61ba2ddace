package org.bolabaden.outrider.cli.importing;

/** How Outrider's response to a request compares with that of the original proxy. */
enum Judgement {
    /** Both served it alike or sent it to the same place, or the original refused it and Outrider did not serve it. */
    SAME,
    /** The responses differ, and a comment of the import says so. */
    SAID,
    /** The responses differ without a comment. */
    SILENT,
    /** An application got a request that the original kept from all applications. No comment excuses that. */
    EASIER;

    /** @param said whether the import has a comment about this request */
    static Judgement of(Seen original, Seen ours, boolean said) {
        if (ours.isServed() && !original.isServed()) {
            return EASIER;
        }
        if (ours.equals(original) || original.kind() == Seen.Kind.REFUSED) {
            return SAME;
        }
        return said ? SAID : SILENT;
    }

    boolean isFault() {
        return this == SILENT || this == EASIER;
    }
}
