package org.bolabaden.outrider.support.files;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** Supplies SHA-256, the hash by which contents are compared. */
public final class Sha256 {
    private Sha256() {}

    /** Returns a new, empty SHA-256 digest. */
    public static MessageDigest digest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every Java has SHA-256", impossible);
        }
    }
}
