package org.bolabaden.outrider.features.fleet.peers.auth;

import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;
import org.bolabaden.outrider.support.files.FileAttributesFingerprint;
import org.bolabaden.outrider.support.observe.KnownSecretsRedactor;
import org.bolabaden.outrider.support.secret.SecretFile;
import org.bolabaden.outrider.support.secret.SecretWarnings;
import org.jspecify.annotations.Nullable;

/**
 * The token that all sidecars share. Its file is checked at each request, so that it can be replaced; its key is
 * derived once for each token. Thread-safe.
 */
public final class PeerToken {
    private static final int MAX = 4_096;
    private static final int RANDOM_BYTES = 18;

    private final SecureRandom random = new SecureRandom();
    private @Nullable Loaded last;
    private Optional<FileAttributesFingerprint> lastVersion = Optional.empty();

    /**
     * The token from the file, and the key that is derived from it.
     *
     * @param text the plain token
     */
    public record Loaded(String text, PeerHmacKey key) {
        @Override
        public String toString() {
            return "a token";
        }
    }

    /**
     * Reads the token from its file. Blocks, and for longer if the token is new.
     *
     * @throws IOException when the file cannot be read; the message names the file and not its content
     */
    public Loaded read(Path file) throws IOException {
        Instant now = Instant.now();
        FileAttributesFingerprint version = FileAttributesFingerprint.of(file);
        synchronized (this) {
            if (last != null && lastVersion.equals(Optional.of(version))) {
                // The list of secrets is bounded, and may have dropped this one.
                KnownSecretsRedactor.ALL.add(last.text());
                return last;
            }
        }
        String text = SecretFile.line(file, MAX).strip();
        synchronized (this) {
            Loaded known = last;
            if (known == null || !known.text().equals(text)) {
                known = new Loaded(text, PeerHmacKey.of(text));
                last = known;
            }
            lastVersion = version.isSettled(now) ? Optional.of(version) : Optional.empty();
            return known;
        }
    }

    /**
     * Returns a proof that the ACME account with that thumbprint belongs to a node that knows the peers' token. It is
     * empty if the token is missing or can be guessed. Blocks as {@link #read} does.
     */
    public Optional<String> proofOfAccount(Optional<Path> file, String thumbprint) {
        try {
            return Optional.of(keyForCertificates(file).proofOfAccount(thumbprint));
        } catch (IOException unfit) {
            return Optional.empty();
        }
    }

    /**
     * Returns the key derived from the peers' token, if that token is long enough to protect certificates' private keys
     * in transit. Blocks as {@link #read} does.
     *
     * @throws IOException when there is no token, or one that can be guessed
     */
    public PeerHmacKey keyForCertificates(Optional<Path> file) throws IOException {
        Loaded known = read(file.orElseThrow(() -> new IOException("this node has no peers.token_file")));
        if (known.text().length() < SecretWarnings.MIN_TOKEN) {
            throw new IOException(
                    "the token in peers.token_file is shorter than " + SecretWarnings.MIN_TOKEN + " characters");
        }
        return known.key();
    }

    /** Returns an unguessable random text. */
    public String random() {
        byte[] bytes = new byte[RANDOM_BYTES];
        random.nextBytes(bytes);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
