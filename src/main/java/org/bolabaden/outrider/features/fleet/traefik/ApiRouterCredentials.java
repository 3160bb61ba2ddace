package org.bolabaden.outrider.features.fleet.traefik;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;

/**
 * The host name and password that open Outrider's own router to Traefik's API. Both parts are random and new at each
 * start.
 *
 * @param host the router's host name. Traefik's configuration has it, so it is not the secret; it keeps other requests
 *     away
 * @param password lives in this process alone; Traefik gets its hash
 */
record ApiRouterCredentials(String host, String password) {
    private static final String USER = "outrider";
    private static final int BYTES = 24;

    static ApiRouterCredentials random() {
        SecureRandom random = new SecureRandom();
        return new ApiRouterCredentials(hex(random) + ".outrider.invalid", hex(random));
    }

    private static String hex(SecureRandom random) {
        byte[] bytes = new byte[BYTES];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /** The value of the header {@code Authorization}. */
    String authorization() {
        return "Basic "
                + Base64.getEncoder().encodeToString((USER + ":" + password).getBytes(StandardCharsets.US_ASCII));
    }

    /**
     * The line for {@code basicAuth.users}. A fast hash is enough for 192 random bits, and Traefik computes it for
     * every request.
     */
    String htpasswd() {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-1").digest(password.getBytes(StandardCharsets.US_ASCII));
            return USER + ":{SHA}" + Base64.getEncoder().encodeToString(hash);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    @Override
    public String toString() {
        return "a key";
    }
}
