package org.bolabaden.outrider.support.events;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Also writes the event log to a file. A line that would exceed the size limit begins a new file; the older ones are
 * {@code FILE.1} (the newest) and so on. Only one thread may use it.
 *
 * <p>A failure is reported once, and writing is retried with later lines; the lines in between are missing from the
 * file. If another program removes or renames the file, a new one is begun.
 */
public final class RotatingEventLogFile {
    // The pause before a retry. A full disk fails at once, and would otherwise be tried thousands of times a second.
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final Path path;
    private final long maxSize;
    private final int keep;
    private @Nullable FileChannel channel;
    private @Nullable Object key;
    private long size;
    private Instant checkedAt = Instant.MIN;
    private Instant failedAt = Instant.MIN;
    private Optional<Fault> fault = Optional.empty();

    /**
     * Creates the writer. The file is opened with the first line.
     *
     * @param path the file, whose directory must exist
     * @param maxSize the size limit in bytes; a single longer line is still written
     * @param keep how many rotated files are kept; 0 or more
     */
    public RotatingEventLogFile(Path path, long maxSize, int keep) {
        this.path = path;
        this.maxSize = maxSize;
        this.keep = keep;
    }

    /**
     * Appends a line.
     *
     * @param line the line without its line end; empty to try only whether the file can be opened
     * @param now the current time
     * @return the fault that the file cannot be written
     */
    Optional<Fault> append(String line, Instant now) {
        if (fault.isEmpty() || now.isBefore(failedAt) || !now.isBefore(failedAt.plus(PAUSE))) {
            try {
                write((line.isEmpty() ? "" : line + "\n").getBytes(StandardCharsets.UTF_8), now);
                fault = Optional.empty();
            } catch (IOException failed) {
                close();
                failedAt = now;
                fault = Optional.of(Fault.ofPart(
                        Event.warn("event_file_failed")
                                .reason("events: file: " + path + " cannot be written (" + what(failed)
                                        + "); until that is fixed, events go only to standard output"),
                        "the event log cannot be written",
                        "Check that its directory has free space, and is writable by Outrider's user."));
            }
        }
        return fault;
    }

    private void write(byte[] line, Instant now) throws IOException {
        FileChannel to = ready(line.length, now);
        ByteBuffer bytes = ByteBuffer.wrap(line);
        while (bytes.hasRemaining()) {
            size += to.write(bytes);
        }
    }

    private FileChannel ready(int more, Instant now) throws IOException {
        FileChannel to = channel;
        if (to != null && moved(now)) {
            close();
            to = null;
        }
        if (to == null) {
            to = open(now);
        }
        if (size > 0 && size + more > maxSize) {
            close();
            rotate();
            to = open(now);
        }
        return to;
    }

    private FileChannel open(Instant now) throws IOException {
        FileChannel opened =
                FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.APPEND);
        channel = opened;
        key = key();
        checkedAt = now;
        size = opened.size();
        if (size > 0 && !endsWithLine()) {
            // End a line that a full disk or a crash cut off, so that the next event begins on its own line.
            size += opened.write(ByteBuffer.wrap(new byte[] {'\n'}));
        }
        return opened;
    }

    private boolean endsWithLine() throws IOException {
        try (FileChannel in = FileChannel.open(path, StandardOpenOption.READ)) {
            ByteBuffer last = ByteBuffer.allocate(1);
            return in.read(last, in.size() - 1) == 1 && last.get(0) == '\n';
        }
    }

    private void rotate() throws IOException {
        for (int number = keep; number > 0; number--) {
            Path from = number == 1 ? path : numbered(number - 1);
            if (Files.exists(from)) {
                Files.move(from, numbered(number), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        Files.deleteIfExists(path);
    }

    private Path numbered(int number) {
        return path.resolveSibling(path.getFileName() + "." + number);
    }

    /** Returns whether another program has moved or deleted the file. This is checked once a second. */
    private boolean moved(Instant now) throws IOException {
        if (!now.isBefore(checkedAt) && now.isBefore(checkedAt.plus(PAUSE))) {
            return false;
        }
        checkedAt = now;
        return !Objects.equals(key, key());
    }

    private @Nullable Object key() throws IOException {
        try {
            return Files.readAttributes(path, BasicFileAttributes.class).fileKey();
        } catch (NoSuchFileException gone) {
            return null;
        }
    }

    private static String what(IOException failure) {
        return failure instanceof NoSuchFileException ? "its directory is missing" : failure.toString();
    }

    /** Closes the file until the next line is appended. */
    void close() {
        FileChannel open = channel;
        channel = null;
        if (open != null) {
            try {
                open.close();
            } catch (IOException late) {
                // Nothing is lost if closing fails, because each line was handed to the kernel when it was written.
            }
        }
    }
}
