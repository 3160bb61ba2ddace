package org.bolabaden.outrider.support.secret;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.bolabaden.outrider.support.files.UnicodeText;
import org.bolabaden.outrider.support.observe.ConfigExcerptRedactor;
import org.bolabaden.outrider.support.observe.KnownSecretsRedactor;

/**
 * Reads a secret from a file that only its owner can write. A file that others can write is refused, because they could
 * replace the token with their own. Who can read it is a separate question; see {@link #isExposed}. Links are followed,
 * because container platforms use them.
 *
 * <p>A file that others can read is used and reported, because such files are common: secrets of Swarm and Kubernetes
 * have the modes 0444 and 0644, in a container with no other user. Refusing them would stop peers, DNS and
 * notifications where nothing is wrong.
 */
public final class SecretFile {
    private static final Set<PosixFilePermission> WRITERS =
            Set.of(PosixFilePermission.GROUP_WRITE, PosixFilePermission.OTHERS_WRITE);

    private SecretFile() {}

    /**
     * Reads the whole file, without a byte-order mark.
     *
     * @param maxBytes the size limit in bytes
     * @throws IOException when it cannot be read, is too long, is not text, or others may write it; the message names
     *     the file but not its content
     */
    public static String read(Path file, int maxBytes) throws IOException {
        return UnicodeText.of(file, bytes(file, maxBytes));
    }

    /**
     * Reads a file's single secret: its first non-blank line, without the line end. Spaces at either end are part of
     * the secret.
     *
     * @throws IOException as {@link #read}, and when the file is blank
     */
    public static String line(Path file, int maxBytes) throws IOException {
        String secret = read(file, maxBytes)
                .lines()
                .filter(line -> !line.isBlank())
                .findFirst()
                .orElseThrow(() -> new IOException(file + ": it is empty, expected a secret in its first line"));
        // Register the secret, because a server that is sent it may repeat it in a response.
        KnownSecretsRedactor.ALL.add(secret);
        return secret;
    }

    private static byte[] bytes(Path file, int maxBytes) throws IOException {
        try {
            requireKept(file);
            return RegularFileReader.bytes(file, maxBytes);
        } catch (RegularFileReader.UnfitException unfit) {
            throw new IOException(file + ": " + unfit.getMessage() + ", so it cannot be used as a secret", unfit);
        } catch (NoSuchFileException missing) {
            throw new IOException(ConfigExcerptRedactor.missing(file) + ": no such file", missing);
        } catch (AccessDeniedException denied) {
            throw new IOException(file + ": is not readable by the user running Outrider", denied);
        }
    }

    /**
     * Requires that only the file's owner may write it.
     *
     * @throws IOException when other users may, or the file does not exist
     */
    public static void requireKept(Path file) throws IOException {
        Set<PosixFilePermission> mode = Files.getPosixFilePermissions(file);
        if (mode.stream().anyMatch(WRITERS::contains)) {
            throw new IOException(file + ": users other than its owner may"
                    + " write it (" + PosixFilePermissions.toString(mode)
                    + "), so it cannot be trusted; expected chmod go-w");
        }
    }

    /** Returns whether every user of this machine may enter the directory of a file, which need not exist. */
    public static boolean isInOpenDirectory(Path file) {
        try {
            Path real = Files.exists(file) ? file.toRealPath() : file.toAbsolutePath();
            return FileOwnership.above(real).stream().allMatch(FileOwnership::isPassedByOthers);
        } catch (IOException justRemoved) {
            return true;
        }
    }

    /** Returns whether every user of this machine can read the file, given its mode and the directories above it. */
    public static boolean isExposed(Path file) {
        return FileOwnership.of(file).filter(FileOwnership::isReadByOthers).isPresent() && isInOpenDirectory(file);
    }
}
