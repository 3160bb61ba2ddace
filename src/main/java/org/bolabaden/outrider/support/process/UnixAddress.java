package org.bolabaden.outrider.support.process;

import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * The address of a UNIX socket, however long its path is. The kernel takes 107 bytes; beyond that the descriptor of its
 * directory, {@code /proc/self/fd/N}, stands for the directory until this is closed.
 */
public final class UnixAddress implements AutoCloseable {
    private static final int MAX_PATH = 107;
    private static final Path DESCRIPTORS = Path.of("/proc/self/fd");

    private final UnixDomainSocketAddress address;
    private final @Nullable FileChannel directory;

    private UnixAddress(Path path, @Nullable FileChannel directory) {
        this.address = UnixDomainSocketAddress.of(path);
        this.directory = directory;
    }

    /**
     * Returns the address of the socket at that path. The socket need not exist, but its directory must.
     *
     * @throws IOException if the path is too long and its directory cannot be opened
     */
    public static UnixAddress of(Path socket) throws IOException {
        Path absolute = socket.toAbsolutePath();
        Path parent = absolute.getParent();
        if (parent == null || absolute.toString().getBytes(StandardCharsets.UTF_8).length <= MAX_PATH) {
            return new UnixAddress(absolute, null);
        }
        FileChannel directory = FileChannel.open(parent, StandardOpenOption.READ);
        try {
            return new UnixAddress(descriptor(parent.toRealPath()).resolve(absolute.getFileName()), directory);
        } catch (IOException | RuntimeException unknown) {
            directory.close();
            throw unknown;
        }
    }

    /** Returns the address to connect to, or to bind. */
    public UnixDomainSocketAddress address() {
        return address;
    }

    /**
     * Finds an open descriptor of the directory. Java does not tell the number of the one that it opened, and any will
     * do.
     */
    private static Path descriptor(Path directory) throws IOException {
        try (DirectoryStream<Path> open = Files.newDirectoryStream(DESCRIPTORS)) {
            for (Path one : open) {
                if (leadsTo(one, directory)) {
                    return one;
                }
            }
        }
        throw new IOException(directory + ": the path exceeds the limit for a UNIX socket (" + MAX_PATH + " bytes)");
    }

    private static boolean leadsTo(Path descriptor, Path directory) {
        try {
            return Files.readSymbolicLink(descriptor).equals(directory);
        } catch (IOException closedMeanwhile) {
            return false;
        }
    }

    @Override
    public void close() throws IOException {
        if (directory != null) {
            directory.close();
        }
    }
}
