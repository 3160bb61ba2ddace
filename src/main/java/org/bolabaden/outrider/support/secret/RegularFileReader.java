package org.bolabaden.outrider.support.secret;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Optional;

/**
 * Reads only regular files, which can be read to their end without blocking. A pipe may never deliver and a device may
 * never end. Files below {@code /proc} are refused too, because they expose the environment and open files of
 * processes.
 */
public final class RegularFileReader {
    // /dev/fd is listed separately, because it links into /proc and from there out to ordinary files.
    private static final List<Path> OF_THE_KERNEL = List.of(Path.of("/proc"), Path.of("/sys"), Path.of("/dev/fd"));

    private RegularFileReader() {}

    /** The file is not a regular file, or is too long. The message does not include its name. */
    public static final class UnfitException extends IOException {
        private static final long serialVersionUID = 1L;

        UnfitException(String what) {
            super(what);
        }
    }

    /** Returns why the file is unsafe to read. It is empty for a regular file, a directory or a missing path. */
    public static Optional<String> fault(Path file) {
        try {
            if (Files.readAttributes(file, BasicFileAttributes.class).isOther()) {
                return Optional.of("is a pipe, a socket or a device, expected a file");
            }
            Path written = file.toAbsolutePath().normalize();
            Path real = file.toRealPath();
            return OF_THE_KERNEL.stream().anyMatch(place -> written.startsWith(place) || real.startsWith(place))
                    ? Optional.of("is in /proc, /sys or /dev/fd, expected a file outside these kernel directories")
                    : Optional.empty();
        } catch (IOException notThere) {
            return Optional.empty();
        }
    }

    /**
     * Reads the whole file.
     *
     * @param maxBytes the size limit in bytes
     * @throws UnfitException when it is not a regular file, or exceeds the limit
     * @throws IOException when it cannot be read
     */
    public static byte[] bytes(Path file, int maxBytes) throws IOException {
        Optional<String> fault = fault(file);
        if (fault.isPresent()) {
            throw new UnfitException(fault.get());
        }
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(maxBytes + 1);
            if (bytes.length > maxBytes) {
                throw new UnfitException("is longer than " + maxBytes + " bytes");
            }
            return bytes;
        }
    }
}
