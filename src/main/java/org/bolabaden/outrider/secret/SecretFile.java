package org.bolabaden.outrider.secret;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.bolabaden.outrider.observe.QuotableText;
import org.bolabaden.outrider.observe.SavedText;
import org.bolabaden.outrider.observe.SecretsInUse;

/**
 * Reads a secret, if it is one that its owner alone can exchange. Who may write a token makes it his own, so that is refused;
 * who may read it is another question: see {@link #isExposed}. Links are followed, as container platforms lay them.
 *
 * <p>A file that others can read is used and reported, because such files are usual: secrets of Swarm and Kubernetes
 * are 0444 and 0644, in a container where nobody else is. Refusing them would stop peers, DNS and notifications where
 * nothing is wrong.
 */
public final class SecretFile {
    private static final Set<PosixFilePermission> WRITERS =
            Set.of(PosixFilePermission.GROUP_WRITE, PosixFilePermission.OTHERS_WRITE);

    private SecretFile() {}

    /**
     * All of it, without a byte-order mark.
     *
     * @param longest in bytes
     * @throws IOException when it cannot be read, is longer, is no text, or others may write it; names the file and not its
     *     content
     */
    public static String read(Path file, int longest) throws IOException {
        SavedText saved = SavedText.of(bytes(file, longest));
        if (!saved.isWhole()) {
            long line = saved.text().chars().filter(c -> c == '\n').count() + 1;
            throw new IOException(
                    file + ": line " + line + " is not UTF-8 text, expected the file to be saved in UTF-8");
        }
        return saved.text();
    }

    /**
     * The secret of a file that has one alone: its first line with something on it, without the line's end. Space at its ends is
     * part of it.
     *
     * @throws IOException as {@link #read}, and when there is none
     */
    public static String line(Path file, int longest) throws IOException {
        String secret = read(file, longest)
                .lines()
                .filter(line -> !line.isBlank())
                .findFirst()
                .orElseThrow(() -> new IOException(file + ": it is empty, expected a secret in its first line"));
        // Whoever is sent it may say it back.
        SecretsInUse.ALL.add(secret);
        return secret;
    }

    /**
     * All of a file in which only ASCII counts, whatever the comments are written in.
     *
     * @throws IOException as {@link #read}
     */
    public static String readAscii(Path file, int longest) throws IOException {
        return SavedText.ofAscii(bytes(file, longest));
    }

    private static byte[] bytes(Path file, int longest) throws IOException {
        try {
            requireKept(file);
            return PlainFile.bytes(file, longest);
        } catch (PlainFile.UnfitException unfit) {
            throw new IOException(file + ": " + unfit.getMessage() + ", so that it is no secret", unfit);
        } catch (NoSuchFileException missing) {
            throw new IOException(QuotableText.missing(file) + ": no such file", missing);
        } catch (AccessDeniedException denied) {
            throw new IOException(file + ": may not be read by this user", denied);
        }
    }

    /**
     * Returns when nobody but its owner may write it.
     *
     * @throws IOException when others may, or it is not there
     */
    public static void requireKept(Path file) throws IOException {
        Set<PosixFilePermission> mode = Files.getPosixFilePermissions(file);
        if (mode.stream().anyMatch(WRITERS::contains)) {
            throw new IOException(file + ": others than its owner may write it (" + PosixFilePermissions.toString(mode)
                    + "), so that it is nobody's secret; expected chmod go-w");
        }
    }

    /** Whether anybody on this machine can read it: the file, and the directories that lead there. */
    public static boolean isExposed(Path file) {
        try {
            return Permissions.of(file).filter(Permissions::isReadByOthers).isPresent()
                    && Permissions.above(file.toRealPath()).stream().allMatch(Permissions::isPassedByOthers);
        } catch (IOException notThere) {
            return false;
        }
    }
}
