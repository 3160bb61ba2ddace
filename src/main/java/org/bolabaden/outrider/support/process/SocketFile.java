package org.bolabaden.outrider.support.process;

import java.io.IOException;
import java.net.ConnectException;
import java.net.StandardProtocolFamily;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * A UNIX socket that only its user and group can open, from the moment it exists. It is created in a private directory,
 * given its permissions, and then moved into place.
 *
 * @param path the socket's path
 * @param channel the channel that listens on it
 * @param key the socket file's inode, so that another file at that path is never deleted
 */
public record SocketFile(Path path, ServerSocketChannel channel, Object key) implements AutoCloseable {
    private static final String OWNER_AND_GROUP = "rw-rw----";
    private static final String OWNER = "rwx------";
    private static final String BESIDE = ".new";
    // The file type mask and the socket type, from <bits/stat.h>.
    private static final int KIND = 0xF000;
    private static final int SOCKET = 0xC000;

    /**
     * Starts to listen at the path. A socket left by a killed process is replaced, but one on which a process answers
     * is not.
     *
     * @throws IOException with one line for the operator
     */
    public static SocketFile listen(Path path) throws IOException {
        Path absolute = path.toAbsolutePath();
        requireFree(absolute);
        Path privateDirectory = absolute.resolveSibling(absolute.getFileName() + BESIDE);
        Path made = privateDirectory.resolve(absolute.getFileName());
        remove(privateDirectory, made);
        Files.createDirectory(
                privateDirectory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(OWNER)));
        try {
            return listen(absolute, made);
        } finally {
            remove(privateDirectory, made);
        }
    }

    private static SocketFile listen(Path path, Path made) throws IOException {
        ServerSocketChannel channel = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        try (UnixAddress address = UnixAddress.of(made)) {
            channel.bind(address.address());
            Files.setPosixFilePermissions(made, PosixFilePermissions.fromString(OWNER_AND_GROUP));
            Object key = key(made);
            Files.move(made, path, StandardCopyOption.ATOMIC_MOVE);
            return new SocketFile(path, channel, key);
        } catch (IOException | RuntimeException refused) {
            channel.close();
            throw refused;
        }
    }

    private static void requireFree(Path path) throws IOException {
        if (Files.notExists(path, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        int mode = (Integer) Files.getAttribute(path, "unix:mode", LinkOption.NOFOLLOW_LINKS);
        if ((mode & KIND) != SOCKET) {
            throw new IOException(path + " exists and is not a socket");
        }
        if (isAnswered(path)) {
            throw new IOException("another process listens on " + path);
        }
    }

    private static boolean isAnswered(Path path) throws IOException {
        try (UnixAddress address = UnixAddress.of(path);
                SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            // Connect without blocking, so as not to wait for a listener whose queue is full. Such a listener is alive
            // too.
            channel.configureBlocking(false);
            channel.connect(address.address());
            return true;
        } catch (ConnectException nobody) {
            return false;
        }
    }

    private static void remove(Path privateDirectory, Path made) throws IOException {
        Files.deleteIfExists(made);
        Files.deleteIfExists(privateDirectory);
    }

    private static Object key(Path file) throws IOException {
        return Files.getAttribute(file, "unix:ino", LinkOption.NOFOLLOW_LINKS);
    }

    /** Explains why the socket could not be created, and what to do. */
    public static String why(Throwable refused) {
        return switch (refused) {
            case NoSuchFileException missing -> "its directory does not exist; make it";
            case AccessDeniedException denied -> "permission denied; let this user write its directory";
            case FileSystemException named when named.getReason() != null -> named.getReason();
            default -> String.valueOf(refused.getMessage());
        };
    }

    /** Closes the socket and deletes its file, unless another file has replaced it. */
    @Override
    public void close() {
        try {
            channel.close();
            if (Files.exists(path, LinkOption.NOFOLLOW_LINKS) && key(path).equals(key)) {
                Files.delete(path);
            }
        } catch (IOException staysThere) {
            // A leftover socket file is harmless: no process answers on it, and the next start replaces it.
            return;
        }
    }
}
