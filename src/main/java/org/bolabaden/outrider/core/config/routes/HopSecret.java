package org.bolabaden.outrider.core.config.routes;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import org.bolabaden.outrider.support.files.Sha256;

/**
 * The secret by which a node's requests are told from a client's. Each node makes its own, and tells it to its peers.
 *
 * @param secret 128 random bits in hexadecimal
 */
public record HopSecret(String secret) {
    private static final int BYTES = 16;
    private static final int TAG_BYTES = 6;

    public static HopSecret random() {
        byte[] bytes = new byte[BYTES];
        new SecureRandom().nextBytes(bytes);
        return new HopSecret(HexFormat.of().formatHex(bytes));
    }

    /** Reads a secret; empty if the text is none. */
    public static Optional<HopSecret> parse(String text) {
        return text.matches("[0-9a-f]{32}") ? Optional.of(new HopSecret(text)) : Optional.empty();
    }

    /** The value of {@link HopHeaders#SECRET}. */
    public String header() {
        return HopHeaders.SECRET_PREFIX + secret;
    }

    /**
     * The value of {@link HopHeaders#NODE}. Applications get it, so it tells nothing of the secret and opens nothing.
     */
    public String tag() {
        return HexFormat.of()
                .formatHex(Sha256.digest().digest(secret.getBytes(StandardCharsets.US_ASCII)), 0, TAG_BYTES);
    }

    @Override
    public String toString() {
        return "mark " + tag();
    }
}
