package org.bolabaden.outrider.features.outputs.proxyfiles;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.support.files.AtomicFile;
import org.bolabaden.outrider.support.files.DurableDirectory;
import org.bolabaden.outrider.support.secret.FileOwnership;

/**
 * Decides who may read the keys in a proxy's directory. The proxy often runs as another user than Outrider, so the
 * directory's permissions decide, unless {@linkplain #beside an output} names the proxy's group:
 *
 * <ul>
 *   <li>A directory that only its owner and group may enter (0750), or that passes on its group (g+s), shares the keys
 *       with that group.
 *   <li>In any other directory the keys are for Outrider's user alone (0600).
 * </ul>
 *
 * @param group the group that may read; empty: the owner alone
 * @param closed whether the directory keeps all other users out
 */
record PrivateKeyFilePermissions(Optional<Integer> group, boolean closed) {
    private static final int SET_GROUP = 02000;
    private static final int GROUP_READS = 040;
    private static final int OTHERS_READ = 04;
    private static final int GROUP_ENTERS = 010;
    private static final int OTHERS_ENTER = 01;

    static PrivateKeyFilePermissions of(Path directory) throws IOException {
        int mode = (Integer) Files.getAttribute(directory, "unix:mode");
        boolean closed = (mode & OTHERS_ENTER) == 0;
        boolean shared = (mode & GROUP_ENTERS) != 0 && (closed || (mode & SET_GROUP) != 0);
        Integer group = (Integer) Files.getAttribute(directory, "unix:gid");
        return new PrivateKeyFilePermissions(shared ? Optional.of(group) : Optional.empty(), closed);
    }

    /**
     * Returns the readers of keys that lie beside an output. If that file is readable for its group and closed to
     * others (0640), the group is the proxy's, whatever the directory says.
     */
    static PrivateKeyFilePermissions beside(Path output) throws IOException {
        PrivateKeyFilePermissions ofDirectory = of(Objects.requireNonNull(output.getParent()));
        return FileOwnership.of(output)
                .filter(found -> (found.mode() & (GROUP_READS | OTHERS_READ)) == GROUP_READS)
                .map(found -> new PrivateKeyFilePermissions(Optional.of(found.groupId()), ofDirectory.closed))
                .orElse(ofDirectory);
    }

    /** Replaces the file, unless it has that text. Its permissions are set in either case. */
    void write(Path file, String text) throws IOException {
        if (has(file, text)) {
            open(file, "rw-", "r--");
            return;
        }
        try (AtomicFile.Pending pending = AtomicFile.preparePrivate(file, text.getBytes(StandardCharsets.US_ASCII))) {
            open(pending.path(), "rw-", "r--");
            pending.commit();
        }
    }

    static boolean has(Path file, String text) throws IOException {
        return Files.exists(file) && Arrays.equals(Files.readAllBytes(file), text.getBytes(StandardCharsets.US_ASCII));
    }

    void makeDirectory(Path directory) throws IOException {
        DurableDirectory.makePrivate(directory);
        open(directory, "rwx", "r-x");
    }

    /**
     * Sets a file's permissions. If Outrider may not give the file to the group, it is made readable by all, but only
     * inside a directory that keeps other users out.
     */
    private void open(Path file, String owner, String reader) throws IOException {
        String rest = "------";
        if (group.isPresent() && isGivenTo(group.get(), file)) {
            rest = reader + "---";
        } else if (group.isPresent() && closed) {
            rest = reader + reader;
        }
        Set<PosixFilePermission> mode = PosixFilePermissions.fromString(owner + rest);
        if (!Files.getPosixFilePermissions(file).equals(mode)) {
            Files.setPosixFilePermissions(file, mode);
        }
    }

    private static boolean isGivenTo(Integer group, Path file) throws IOException {
        try {
            if (!group.equals(Files.getAttribute(file, "unix:gid"))) {
                Files.setAttribute(file, "unix:gid", group);
            }
            return true;
        } catch (FileSystemException notMember) {
            return false;
        }
    }
}
