package org.bolabaden.outrider.core.haproxy.socket;

import java.io.IOException;
import java.net.BindException;
import java.net.SocketException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/** The file of a UNIX socket of HAProxy, which shows why a connection has failed. */
public record SocketFileDiagnostics(SocketKind kind, Path path) {
    private static final Path SELF = Path.of("/proc/self");
    private static final int IMAGE_USER = 65_532;
    private static final int ROOT = 0;
    private static final int NOGROUP = 65_534;
    private static final int TYPE_BITS = 0170000;
    private static final int SOCKET_TYPE = 0140000;
    private static final int PERMISSION_BITS = 0777;
    private static final int GROUP_WRITES = 0020;

    /** Returns the error that explains the failure; empty if the file is in order, as after HAProxy's death. */
    Optional<SocketMisconfiguration> explain(SocketException failure) {
        try {
            return inspect(failure);
        } catch (IOException | UnsupportedOperationException unknown) {
            return Optional.empty();
        }
    }

    private Optional<SocketMisconfiguration> inspect(SocketException failure) throws IOException {
        try {
            if ((number(path, "mode") & TYPE_BITS) != SOCKET_TYPE) {
                return Optional.of(
                        missing(path + " is a " + (Files.isDirectory(path) ? "directory" : "file") + ", not a socket"));
            }
        } catch (NoSuchFileException absent) {
            return Optional.of(missing(path + " does not exist"));
        } catch (AccessDeniedException hidden) {
            return Optional.of(closedDirectory());
        }
        // The JDK reports EACCES as a BindException, whose text depends on the locale.
        return failure instanceof BindException ? Optional.of(closed()) : Optional.empty();
    }

    boolean lacksDirectory() {
        return Files.notExists(path.resolveSibling("."));
    }

    /** Returns the options that give a new socket the mode and group of this one. */
    String options() {
        try {
            int group = number(path, "gid");
            return "mode " + mode(path) + (group == ROOT ? "" : " gid " + group);
        } catch (IOException | UnsupportedOperationException unknown) {
            return "mode 660";
        }
    }

    private SocketMisconfiguration missing(String why) {
        return new SocketMisconfiguration(
                SocketMisconfiguration.Type.MISSING,
                why,
                "Check that HAProxy runs, that " + kind.key()
                        + " in watcher.yaml" + (kind == SocketKind.RUNTIME ? " (or --haproxy)" : "")
                        + " is right, and that Outrider sees the same directory."
                        + " If all that is right, the socket is not configured in HAProxy. "
                        + kind.instruction(path.toString(), "mode 660", true));
    }

    /** A HAProxy that is not root can give its socket to no other group, and Outrider should not join root's. */
    private SocketMisconfiguration closed() throws IOException {
        int group = number(path, "gid");
        int own = number(SELF, "gid");
        int shared = group == ROOT ? own : group;
        String remedy = kind.instruction(path.toString(), "mode 660 gid " + shared, true);
        if (shared == NOGROUP) {
            // Unrelated programs run in that group, and each of them could then command HAProxy.
            remedy =
                    "Run Outrider as a user of its own, such as one made by 'sudo useradd --system --user-group outrider'. "
                            + kind.instruction(path.toString(), "mode 660 group outrider", true);
        } else if (group != ROOT && group != own) {
            String join = "Add Outrider's user to the group " + group
                    + (isInImage()
                            ? " (in Compose: 'group_add: [\"" + group + "\"]')"
                            : " ('sudo usermod -aG " + group + " USER')")
                    + ", and restart Outrider.";
            remedy = (number(path, "mode") & GROUP_WRITES) == 0 ? remedy + " " + join : join;
        }
        return new SocketMisconfiguration(SocketMisconfiguration.Type.CLOSED, denied("write to", path), remedy);
    }

    private SocketMisconfiguration closedDirectory() throws IOException {
        Path directory = path.toAbsolutePath();
        while (!Files.exists(directory) && directory.getParent() != null) {
            directory = directory.getParent();
        }
        return new SocketMisconfiguration(
                SocketMisconfiguration.Type.CLOSED,
                denied("enter", directory) + ", so " + path + " is inaccessible",
                "Let Outrider's user enter that directory, for example by 'chmod a+x " + directory + "'.");
    }

    private static boolean isInImage() throws IOException {
        return number(SELF, "uid") == IMAGE_USER;
    }

    private static String denied(String action, Path file) throws IOException {
        return "Outrider's user " + number(SELF, "uid") + " has no permission to " + action + " " + file + " (owner "
                + number(file, "uid") + ", group " + number(file, "gid") + ", mode " + mode(file) + ")";
    }

    private static String mode(Path file) throws IOException {
        return Integer.toOctalString(number(file, "mode") & PERMISSION_BITS);
    }

    private static int number(Path file, String attribute) throws IOException {
        return (Integer) Files.getAttribute(file, "unix:" + attribute);
    }
}
