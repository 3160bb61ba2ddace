package org.bolabaden.outrider.features.fleet.traefik.model;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Checks whether Go would accept a regular expression, as far as Java can tell. */
public final class GoRegexValidator {
    // Go's regular expressions have no lookahead, lookbehind, atomic groups or back references.
    private static final Pattern BEYOND_GO = Pattern.compile("(?<!\\\\)(\\\\\\\\)*(\\(\\?(=|!|<=|<!|>)|\\\\[1-9])");

    private GoRegexValidator() {}

    /** Returns why Go would refuse the regular expression; empty if no fault is found. */
    public static Optional<String> fault(String regex) {
        if (BEYOND_GO.matcher(regex).find()) {
            return Optional.of("has a look-around, an atomic group or a back reference, which Go does not have");
        }
        try {
            Pattern.compile(regex.replace("(?P<", "(?<"));
            return Optional.empty();
        } catch (PatternSyntaxException wrong) {
            return Optional.of(wrong.getDescription());
        }
    }
}
