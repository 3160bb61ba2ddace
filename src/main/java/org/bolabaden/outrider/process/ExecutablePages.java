package org.bolabaden.outrider.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.graalvm.nativeimage.c.function.CFunction;

/**
 * The pages of the native executable that this process has mapped. Most of them are code and constants that ran once, at the
 * start or for one request, and Linux maps 64 KiB or more around each one that is touched.
 *
 * <p>Released pages stay in the page cache, where they count as nobody's and are the first to go when memory is short. One that
 * is needed again is mapped again, for some microseconds.
 */
public final class ExecutablePages {

    private static final int MADV_DONTNEED = 4;

    private ExecutablePages() {}

    /** Addresses, the end not among them. */
    record Range(long begin, long end) {}

    /** Unmaps those that can be had from the file again. */
    public static void release() {
        if (!Build.IS_NATIVE) {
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
            // They stay, which does no harm.
        }
    }

    /**
     * The mappings of that file which are as the file has them, and stay so: not writable, and without a page that was written
     * before they were protected, as relocations are.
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
