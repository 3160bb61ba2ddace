package org.bolabaden.outrider.damage;

import java.util.function.Predicate;

/**
 * One change of a working set-up.
 *
 * @param part the file, container or program, with its node
 * @param unasks true for a host or port that the part's text named before the change, and no longer names
 */
record Damage(Kind kind, String part, String detail, Runnable begin, Runnable undo, Predicate<String> unasks) {
    enum Kind {
        KEY_MISSPELT,
        PROGRAM_STOPPED,
        LINE_DROPPED,
        MODE_TAKEN,
        VALUE_MISSPELT,
        PROGRAM_FROZEN,
        VALUE_DROPPED
    }

    Damage(Kind kind, String part, String detail, Runnable begin, Runnable undo) {
        this(kind, part, detail, begin, undo, _ -> false);
    }

    @Override
    public String toString() {
        return (kind + " " + part + " " + detail).strip();
    }
}
