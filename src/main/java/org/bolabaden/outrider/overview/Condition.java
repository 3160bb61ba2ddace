package org.bolabaden.outrider.overview;

import com.fasterxml.jackson.annotation.JsonValue;
import org.bolabaden.outrider.observe.Worded;

/** How something stands, the worst first. */
public enum Condition implements Worded {
    /** Visitors get nothing. */
    DOWN("✕"),
    /** Visitors are served, and somebody should look. */
    TROUBLE("!"),
    /** Nobody can tell from here, or not yet. */
    UNKNOWN("?"),
    /** An operator took it out. */
    PLANNED("▽"),
    WELL("✓");

    private final String sign;

    Condition(String sign) {
        this.sign = sign;
    }

    /** Goes with its colour, which never speaks alone. */
    public String sign() {
        return sign;
    }

    @JsonValue
    @Override
    public String word() {
        return Worded.super.word();
    }

    public boolean isBad() {
        return this == DOWN || this == TROUBLE;
    }
}
