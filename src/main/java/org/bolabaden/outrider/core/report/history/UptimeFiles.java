package org.bolabaden.outrider.core.report.history;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.bolabaden.outrider.support.files.AtomicFile;
import org.bolabaden.outrider.support.files.DirectoryListing;

/**
 * Stores uptime on disk, in one file for the last hours and one for each day. Each file is gzipped, and has one line
 * for each service or node: its key, then numbers.
 */
final class UptimeFiles {
    static final int MONTH = 30;
    static final int YEAR = 365;
    private static final long MAX_BYTES = 40_000_000;
    private static final String HOURS = "hours.gz";

    private final Path directory;
    private final Consumer<String> damaged;

    /** The uptime that the days before today add to the month and to the year. */
    record Past(UptimeTally month, UptimeTally year) {
        static final Past NONE = new Past(UptimeTally.NONE, UptimeTally.NONE);

        Past plus(Past other) {
            return new Past(month.plus(other.month), year.plus(other.year));
        }
    }

    /** Uses that directory. {@code damaged} is called for a file that cannot be read to its end. */
    UptimeFiles(Path directory, Consumer<String> damaged) {
        this.directory = directory;
        this.damaged = damaged;
    }

    Map<String, LastDayUptime> hours() {
        Map<String, LastDayUptime> all = new HashMap<>();
        read(
                directory.resolve(HOURS),
                (key, numbers) -> LastDayUptime.of(numbers).ifPresent(hours -> all.put(key, hours)));
        return all;
    }

    /** Sums the uptime of the days before {@code today}, which is counted in days since 1970. */
    Map<String, Past> before(long today) {
        Map<String, Past> all = new HashMap<>();
        for (int ago = 1; ago < YEAR; ago++) {
            boolean recent = ago < MONTH;
            read(ofDay(today - ago), (key, numbers) -> {
                if (numbers.length == 2 && numbers[1] >= 0 && numbers[1] <= numbers[0]) {
                    UptimeTally day = new UptimeTally(numbers[0], numbers[1]);
                    all.merge(key, new Past(recent ? day : UptimeTally.NONE, day), Past::plus);
                }
            });
        }
        return all;
    }

    /** Writes the file of the last hours, and the file of the day that contains that hour. */
    void write(Map<String, LastDayUptime> all, long hour) throws IOException {
        write(directory.resolve(HOURS), all, LastDayUptime::written);
        Path day = ofDay(Math.floorDiv(hour, LastDayUptime.DAY));
        boolean isNew = !Files.exists(day);
        write(
                day,
                all,
                hours -> hours.today(hour).seen() + " " + hours.today(hour).down());
        if (isNew) {
            dropOldDays();
        }
    }

    // Day files are dropped by their count and not by their age, so that a clock that is wrong for a moment deletes
    // nothing.
    private void dropOldDays() throws IOException {
        long bytes = 0;
        int days = 0;
        for (Path file : DirectoryListing.of(directory).reversed()) {
            if (file.getFileName().toString().matches("[0-9-]{10}\\.gz")) {
                bytes += Files.size(file);
                if (++days > YEAR || bytes > MAX_BYTES) {
                    Files.delete(file);
                }
            }
        }
    }

    private Path ofDay(long day) {
        return directory.resolve(LocalDate.ofEpochDay(day) + ".gz");
    }

    private static void write(Path file, Map<String, LastDayUptime> all, Function<LastDayUptime, String> numbers)
            throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (Writer out = new OutputStreamWriter(new GZIPOutputStream(packed), StandardCharsets.UTF_8)) {
            for (Map.Entry<String, LastDayUptime> entry : new TreeMap<>(all).entrySet()) {
                out.write(entry.getKey() + " " + numbers.apply(entry.getValue()) + "\n");
            }
        }
        AtomicFile.replace(file, packed.toByteArray());
    }

    private void read(Path file, BiConsumer<String, int[]> line) {
        if (!Files.exists(file)) {
            return;
        }
        try (InputStream packed = Files.newInputStream(file);
                BufferedReader in = new BufferedReader(
                        new InputStreamReader(new GZIPInputStream(packed), StandardCharsets.UTF_8))) {
            for (String text = in.readLine(); text != null; text = in.readLine()) {
                String[] words = text.split(" ", -1);
                line.accept(
                        words[0],
                        Arrays.stream(words, 1, words.length)
                                .mapToInt(Integer::parseInt)
                                .toArray());
            }
        } catch (IOException | NumberFormatException broken) {
            damaged.accept(file + " cannot be read to its end; uptime is counted without the unreadable part");
        }
    }
}
