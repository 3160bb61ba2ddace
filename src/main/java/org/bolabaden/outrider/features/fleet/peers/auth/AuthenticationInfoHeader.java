package org.bolabaden.outrider.features.fleet.peers.auth;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The content of the header {@code Authentication-Info}, which comes with a peer's good response.
 *
 * @param nonce the nonce for the next request
 * @param proof shows that the answering node knows the token; empty if it was not asked to prove that
 */
public record AuthenticationInfoHeader(String nonce, Optional<String> proof) {
    public static final String HEADER = "Authentication-Info";

    private static final Pattern VALUE = Pattern.compile("nonce=\"([^\"]*)\"(?:, proof=\"([^\"]*)\")?");

    /** Returns the value of the header {@code Authentication-Info}. */
    public String header() {
        return "nonce=\"" + nonce + '"'
                + proof.map(text -> ", proof=\"" + text + '"').orElse("");
    }

    /**
     * Parses the header {@code Authentication-Info}.
     *
     * @return empty if it is missing, as in the responses of releases that know no proof
     */
    public static Optional<AuthenticationInfoHeader> read(@Nullable String header) {
        return Optional.ofNullable(header)
                .map(VALUE::matcher)
                .filter(Matcher::matches)
                .map(found -> new AuthenticationInfoHeader(found.group(1), Optional.ofNullable(found.group(2))));
    }
}
