package org.bolabaden.outrider.support.events;

import com.fasterxml.jackson.annotation.JsonValue;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;

/** The condition of a service, a node or the whole, from the worst to the best. */
public enum Condition implements LowerCaseEnum {
    /** Clients are not served. */
    DOWN("✕"),
    /** Clients are served, but an operator should look at a fault. */
    TROUBLE("!"),
    /** This node cannot tell the condition, or not yet. */
    UNKNOWN("?"),
    /** An operator has drained it, or a maintenance window is open. */
    PLANNED("▽"),
    WELL("✓");

    private final String symbol;

    Condition(String symbol) {
        this.symbol = symbol;
    }

    /** Returns the symbol that is shown with the condition's colour, so that colour is never the only signal. */
    public String symbol() {
        return symbol;
    }

    @JsonValue
    @Override
    public String word() {
        return LowerCaseEnum.super.word();
    }

    public boolean isBad() {
        return this == DOWN || this == TROUBLE;
    }
}
