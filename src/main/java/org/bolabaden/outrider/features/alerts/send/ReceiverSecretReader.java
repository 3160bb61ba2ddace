package org.bolabaden.outrider.features.alerts.send;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver.Address;
import org.bolabaden.outrider.support.observe.PrintableText;
import org.bolabaden.outrider.support.secret.SecretFile;

/** Reads the secrets of one delivery, anew each time, and keeps them out of whatever is said about it. */
final class ReceiverSecretReader {
    private static final int MAX_TEXT = 220;

    private static final int MAX_SECRET = 4_096;
    private static final int MIN_TO_HIDE = 4;

    private final Set<String> read = new HashSet<>();

    /**
     * Reads a secret from the first line of a file.
     *
     * @throws IOException with a message that names the file but not its content
     */
    String secret(Path file) throws IOException {
        String line = SecretFile.line(file, MAX_SECRET).strip();
        if (line.chars().anyMatch(Character::isISOControl)) {
            throw new IOException(file + ": no secret in its first line");
        }
        read.add(line);
        return line;
    }

    /**
     * Returns the URL to post to.
     *
     * @throws IOException when its file cannot be read or holds no URL
     */
    URI url(Address address) throws IOException {
        return switch (address) {
            case Address.Written written -> hidden(written.url());
            case Address.InFile in -> hidden(parse(secret(in.file()), in.file()));
        };
    }

    private static URI parse(String text, Path file) throws IOException {
        String fault = file + ": the first line is not an http:// or https:// URL";
        try {
            URI url = URI.create(text);
            if (url.getHost() == null || !Set.of("http", "https").contains(String.valueOf(url.getScheme()))) {
                throw new IOException(fault);
            }
            return url;
        } catch (IllegalArgumentException noUrl) {
            // The cause is dropped, because its message would quote the secret URL.
            throw new IOException(fault);
        }
    }

    private URI hidden(URI url) {
        read.add(url.toString());
        Optional.ofNullable(url.getRawPath()).ifPresent(read::add);
        Optional.ofNullable(url.getRawQuery()).ifPresent(read::add);
        return url;
    }

    /** The text without any of the secrets that were read. */
    String without(String text) {
        String clean = text;
        for (String secret : read.stream()
                .filter(any -> any.length() >= MIN_TO_HIDE)
                .sorted((one, other) -> Integer.compare(other.length(), one.length()))
                .toList()) {
            clean = clean.replace(secret, "…");
        }
        return clean;
    }

    /** Removes the secrets from a text and then shortens it. In the other order, part of a secret could remain. */
    String shown(String text) {
        return PrintableText.line(without(text), MAX_TEXT);
    }
}
