package org.bolabaden.outrider.features.fleet.traefik.model;

import org.bolabaden.outrider.support.observe.PrintableText;

/** Thrown for a text that cannot be read as a rule. The message says why. */
public final class RuleException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;
    // Messages are cut at this length, since they may quote a part of the rule, which can be of any length.
    private static final int MAX = 300;

    RuleException(String message) {
        super(PrintableText.line(message, MAX));
    }
}
