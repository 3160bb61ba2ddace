package org.bolabaden.outrider.traefik.model;

/** Which of one host's requests a rule takes. */
public enum Reach {
    NOTHING,
    /** The rule takes the requests for some paths. */
    PATHS,
    /**
     * The rule takes the requests that meet a condition other than the path, such as an address, a header or a method.
     */
    SOME,
    ALL;

    /** The reach of two rules that must both match. */
    public Reach and(Reach other) {
        if (this == NOTHING || other == NOTHING) {
            return NOTHING;
        }
        return this == ALL ? other : other == ALL || this == other ? this : SOME;
    }

    /** The reach of two rules of which one must match. */
    public Reach or(Reach other) {
        if (this == ALL || other == ALL) {
            return ALL;
        }
        return this == NOTHING ? other : other == NOTHING || this == other ? this : SOME;
    }

    Reach not() {
        return this == NOTHING ? ALL : this == ALL ? NOTHING : this;
    }
}
