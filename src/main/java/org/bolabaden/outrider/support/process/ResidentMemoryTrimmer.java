package org.bolabaden.outrider.support.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.graalvm.nativeimage.c.function.CFunction;

/**
 * Releases the mapped pages of the native executable. Most of them are code and constants that ran once, at the start
 * or for one request, and Linux maps 64 KiB or more around each page that is touched.
 *
 * <p>Released pages stay in the page cache, where they count against no process and are the first to go when memory is
 * short. A page that is needed again is mapped again, which takes some microseconds.
 */
public final class ResidentMemoryTrimmer {

    private static final int MADV_DONTNEED = 4;

    private ResidentMemoryTrimmer() {}

    /** A range of memory addresses; the end is exclusive. */
    record Range(long begin, long end) {}

    /** Unmaps the executable's pages that can be loaded from its file again. */
    public static void release() {
        if (!NativeImageDetector.IS_NATIVE) {
            return;
        }
        try {
            String executable =
                    Files.readSymbolicLink(Path.of("/proc/self/exe")).toString();
            List<String> maps = Files.readAllLines(Path.of("/proc/self/smaps"), StandardCharsets.ISO_8859_1);
            for (Range range : unchanged(maps, executable)) {
                madvise(range.begin(), range.end() - range.begin(), MADV_DONTNEED);
            }
        } catch (IOException noProc) {
            // Without /proc the pages stay mapped, which does no harm.
        }
    }

    /**
     * Returns the file's mappings that equal the file and will stay so: they are not writable, and have no page that
     * was written before they were protected, as by relocations.
     *
     * @param smaps the lines of {@code /proc/PID/smaps}
     */
    static List<Range> unchanged(List<String> smaps, String file) {
        List<Range> ranges = new ArrayList<>();
        String[] mapping = {};
        boolean written = false;
        for (String line : smaps) {
            if (line.endsWith(" " + file)) {
                mapping = line.split("[- ]", 3);
                written = mapping[2].charAt(1) == 'w';
            } else if (line.startsWith("Anonymous:") || line.startsWith("Swap:")) {
                written |= !line.endsWith(" 0 kB");
            } else if (line.startsWith("VmFlags:")) {
                if (mapping.length > 0 && !written) {
                    ranges.add(
                            new Range(Long.parseUnsignedLong(mapping[0], 16), Long.parseUnsignedLong(mapping[1], 16)));
                }
                mapping = new String[0];
            }
        }
        return ranges;
    }

    @CFunction
    private static native int madvise(long address, long length, int advice);
}
