package org.bolabaden.outrider.cli.client;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.bolabaden.outrider.support.files.DurableDirectory;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a second sidecar from using a state directory. The kernel releases the lock however the process ends, so a
 * leftover lock file blocks nothing.
 */
public final class StateDirectoryLock implements AutoCloseable {
    private static final String FILE = "lock";

    private final @Nullable FileChannel channel;

    private StateDirectoryLock(@Nullable FileChannel channel) {
        this.channel = channel;
    }

    /**
     * Takes the lock. A directory that cannot be written does not prevent the start: no state can be saved then, and
     * the stages that try will report it.
     *
     * @throws IOException when another process holds the lock; the message names the directory and that process
     */
    public static StateDirectoryLock take(Path directory) throws IOException {
        FileChannel channel;
        try {
            DurableDirectory.make(directory);
            channel = FileChannel.open(
                    directory.resolve(FILE),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE);
        } catch (IOException notWritable) {
            return new StateDirectoryLock(null);
        }
        FileLock lock = channel.tryLock();
        if (lock == null) {
            String other = content(channel);
            channel.close();
            throw new IOException("another sidecar" + (other.isEmpty() ? "" : ", process " + other + ",") + " uses "
                    + directory + "; stop it, or give this one a state_dir of its own");
        }
        writePid(channel);
        return new StateDirectoryLock(channel);
    }

    /** Returns true if another process holds the lock. It asks the kernel's list, since trying the lock could fail a start. */
    static boolean isHeldByAnother(Path directory) {
        try {
            Path file = directory.resolve(FILE);
            long device = (Long) Files.getAttribute(file, "unix:dev");
            // A line ends with "PID MAJOR:MINOR:INODE 0 EOF".
            String locked = " %02x:%02x:%s 0 EOF"
                    .formatted(
                            (device >> 8) & 0xfff,
                            (device & 0xff) | ((device >> 12) & 0xfff00),
                            Files.getAttribute(file, "unix:ino"));
            return Files.readAllLines(Path.of("/proc/locks")).stream()
                    .anyMatch(line -> line.endsWith(locked)
                            && !line.endsWith(" " + ProcessHandle.current().pid() + locked));
        } catch (IOException unknown) {
            return false;
        }
    }

    private static void writePid(FileChannel channel) {
        try {
            channel.truncate(0);
            channel.write(
                    ByteBuffer.wrap(Long.toString(ProcessHandle.current().pid()).getBytes(StandardCharsets.US_ASCII)));
        } catch (IOException full) {
            // The lock is held even without the process id in the file. A second sidecar just cannot name this one.
            assert channel.isOpen();
        }
    }

    private static String content(FileChannel channel) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(32);
        channel.read(bytes, 0);
        String text = StandardCharsets.US_ASCII.decode(bytes.flip()).toString();
        return text.matches("[0-9]+") ? text : "";
    }

    @Override
    public void close() throws IOException {
        if (channel != null) {
            channel.close();
        }
    }
}
