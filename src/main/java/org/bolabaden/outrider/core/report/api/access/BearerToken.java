package org.bolabaden.outrider.core.report.api.access;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Optional;
import org.bolabaden.outrider.support.files.Sha256;
import org.jspecify.annotations.Nullable;

/**
 * A bearer token. Tokens are compared by their hashes, so that timing reveals nothing about the token, not even its
 * length.
 */
final class BearerToken {
    private static final String SCHEME = "Bearer ";
    private static final String LOGIN = "Basic ";

    private final byte[] hash;
    private final boolean empty;

    private BearerToken(String text) {
        hash = hash(text);
        empty = text.isEmpty();
    }

    /** Returns the token in a line, without the white space around it. */
    static BearerToken of(String line) {
        return new BearerToken(line.strip());
    }

    /**
     * Returns whether the header presents this token as a bearer token. An empty token never matches.
     *
     * @param header the {@code Authorization} header; null if there is none
     */
    boolean isIn(@Nullable String header) {
        return isSame(Optional.ofNullable(header)
                .filter(BearerToken::isBearer)
                .map(text -> text.substring(SCHEME.length()).strip()));
    }

    /**
     * Returns whether the header presents this token, as a bearer token or as the password of a browser's Basic login
     * with any user name.
     */
    boolean isInLogin(@Nullable String header) {
        return isIn(header) || isSame(Optional.ofNullable(header).flatMap(BearerToken::password));
    }

    private static Optional<String> password(String header) {
        if (!header.regionMatches(true, 0, LOGIN, 0, LOGIN.length())) {
            return Optional.empty();
        }
        try {
            byte[] decoded =
                    Base64.getDecoder().decode(header.substring(LOGIN.length()).strip());
            String login = new String(decoded, StandardCharsets.UTF_8);
            int colon = login.indexOf(':');
            return colon < 0
                    ? Optional.empty()
                    : Optional.of(login.substring(colon + 1).strip());
        } catch (IllegalArgumentException noLogin) {
            return Optional.empty();
        }
    }

    private boolean isSame(Optional<String> presented) {
        boolean same = MessageDigest.isEqual(hash, hash(presented.orElse("")));
        return same && !empty;
    }

    /** Returns whether the header presents a bearer token at all, right or wrong. */
    static boolean isBearer(@Nullable String header) {
        return header != null && header.regionMatches(true, 0, SCHEME, 0, SCHEME.length());
    }

    private static byte[] hash(String text) {
        return Sha256.digest().digest(text.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public String toString() {
        return "a token";
    }
}
