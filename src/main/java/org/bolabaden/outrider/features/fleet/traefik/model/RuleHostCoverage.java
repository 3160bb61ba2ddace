package org.bolabaden.outrider.features.fleet.traefik.model;

import java.util.List;

/** Which of one host's requests a rule takes. */
public enum RuleHostCoverage {
    NOTHING,
    /** The rule takes the requests for some paths. */
    PATHS,
    /**
     * The rule takes the requests that meet a condition other than the path, such as an address, a header or a method.
     */
    SOME,
    ALL;

    /**
     * Returns which of a host's requests the rule {@code a && b} matches, given this value for a and the other for b.
     */
    public RuleHostCoverage and(RuleHostCoverage other) {
        if (this == NOTHING || other == NOTHING) {
            return NOTHING;
        }
        return this == ALL ? other : other == ALL || this == other ? this : SOME;
    }

    /**
     * Returns which of a host's requests the rule {@code a || b} matches, given this value for a and the other for b.
     */
    public RuleHostCoverage or(RuleHostCoverage other) {
        if (this == ALL || other == ALL) {
            return ALL;
        }
        return this == NOTHING ? other : other == NOTHING || this == other ? this : SOME;
    }

    static RuleHostCoverage ofAll(List<Rule> parts, String host) {
        RuleHostCoverage whole = ALL;
        for (int at = 0; at < parts.size() && whole != NOTHING; at++) {
            whole = whole.and(parts.get(at).reach(host));
        }
        return whole;
    }

    static RuleHostCoverage ofAny(List<Rule> parts, String host) {
        RuleHostCoverage whole = NOTHING;
        for (int at = 0; at < parts.size() && whole != ALL; at++) {
            whole = whole.or(parts.get(at).reach(host));
        }
        return whole;
    }

    RuleHostCoverage not() {
        return this == NOTHING ? ALL : this == ALL ? NOTHING : this;
    }
}
