package org.bolabaden.outrider.features.fleet.peers.auth;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The values that make one request between sidecars unique.
 *
 * @param node the name of the asked node, so that no other node answers
 * @param nonce the value that the asked node handed out, so that the request cannot be replayed later
 * @param random the asker's value for this request, so that a response to another request is not valid for it
 */
public record PeerRequestNonces(String node, String nonce, String random) {
    /** The scheme of {@code Authorization} and {@code WWW-Authenticate}. */
    public static final String SCHEME = "Outrider";

    private static final Pattern HEADER =
            Pattern.compile(SCHEME + " node=\"([^\"]*)\", nonce=\"([^\"]*)\", random=\"([^\"]*)\", proof=\"([^\"]*)\"");
    private static final Pattern CHALLENGE = Pattern.compile("(?:^|, *)" + SCHEME + " nonce=\"([^\"]*)\"");

    /** A request with the proof that its sender knows the token. */
    public record Signed(PeerRequestNonces nonces, String proof) {}

    /** Returns the value of the header {@code Authorization} for this request. */
    public String header(PeerHmacKey key) {
        return SCHEME + " node=\"" + node + "\", nonce=\"" + nonce + "\", random=\"" + random + "\", proof=\""
                + key.proofOf(this) + '"';
    }

    /**
     * Parses the header {@code Authorization}.
     *
     * @return empty if the header is missing or has another form
     */
    public static Optional<Signed> read(@Nullable String authorization) {
        return Optional.ofNullable(authorization)
                .map(HEADER::matcher)
                .filter(Matcher::matches)
                .map(found -> new Signed(
                        new PeerRequestNonces(found.group(1), found.group(2), found.group(3)), found.group(4)));
    }

    /** A value of {@code WWW-Authenticate} that hands out a nonce. */
    public static String challenge(String nonce) {
        return SCHEME + " nonce=\"" + nonce + '"';
    }

    /** Returns the nonce in a {@code WWW-Authenticate} header, which may list other schemes too. */
    public static Optional<String> nonceIn(String challenges) {
        return Optional.of(CHALLENGE.matcher(challenges)).filter(Matcher::find).map(found -> found.group(1));
    }
}
