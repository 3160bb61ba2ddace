package org.bolabaden.outrider.features.outputs.render.store;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Decides which earlier versions of an output are kept: the last {@value #MAX} distinct ones. Outrider's own
 * versions count as one if they differ only in server states and weights; others are compared by their whole content.
 * Pure; {@link OutputStateStore} handles the files.
 *
 * @param entries the oldest first
 * @param added the entry that now has the content
 * @param fresh true if its file has to be written, false if the content was there already
 */
record OutputHistory(List<OutputHistoryEntry> entries, OutputHistoryEntry added, boolean fresh) {
    static final int MAX = 10;

    // The time in a file's name has no colons, which would need quoting in a shell.
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH-mm-ss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    OutputHistory {
        entries = List.copyOf(entries);
    }

    /**
     * Adds a content that Outrider wrote. If only server states have changed, it replaces the newest entry.
     *
     * @param extension the file's extension, with its dot
     */
    static OutputHistory ours(
            List<OutputHistoryEntry> entries, String fingerprint, String structure, Instant at, String extension) {
        Predicate<OutputHistoryEntry> same = entry -> entry.structure().equals(Optional.of(structure));
        if (!entries.isEmpty() && same.test(entries.getLast())) {
            OutputHistoryEntry newest = entries.getLast();
            OutputHistoryEntry next =
                    new OutputHistoryEntry(newest.file(), fingerprint, newest.structure(), newest.at());
            return new OutputHistory(
                    replaceNewest(entries, next), next, !newest.fingerprint().equals(fingerprint));
        }
        List<OutputHistoryEntry> others = entries.stream().filter(same.negate()).toList();
        return with(entries, others, fingerprint, Optional.of(structure), at, extension);
    }

    /** Adds a content that Outrider did not write, unless it is kept already. */
    static OutputHistory foreign(List<OutputHistoryEntry> entries, String fingerprint, Instant at, String extension) {
        return entries.stream()
                .filter(entry -> !entry.ours() && entry.fingerprint().equals(fingerprint))
                .findFirst()
                .map(known -> new OutputHistory(entries, known, false))
                .orElseGet(() -> with(entries, entries, fingerprint, Optional.empty(), at, extension));
    }

    private static OutputHistory with(
            List<OutputHistoryEntry> all,
            List<OutputHistoryEntry> stay,
            String fingerprint,
            Optional<String> structure,
            Instant at,
            String extension) {
        int number = 1 + all.stream().mapToInt(OutputHistoryEntry::number).max().orElse(0);
        String file = "%04d-%s%s".formatted(number, TIME.format(at), extension);
        OutputHistoryEntry added =
                new OutputHistoryEntry(file, fingerprint, structure, at.truncatedTo(ChronoUnit.MILLIS));
        List<OutputHistoryEntry> entries = new ArrayList<>(stay);
        entries.add(added);
        while (entries.size() > MAX) {
            entries.remove(oldestToSpare(entries));
        }
        return new OutputHistory(entries, added, true);
    }

    /**
     * Returns the oldest entry that may be dropped. Outrider's newest entry is never dropped, since it is put back when
     * the file is lost.
     */
    private static OutputHistoryEntry oldestToSpare(List<OutputHistoryEntry> entries) {
        Optional<OutputHistoryEntry> lastGood = newest(entries, OutputHistoryEntry::ours);
        return lastGood.equals(Optional.of(entries.getFirst())) ? entries.get(1) : entries.getFirst();
    }

    private static List<OutputHistoryEntry> replaceNewest(List<OutputHistoryEntry> entries, OutputHistoryEntry next) {
        List<OutputHistoryEntry> replaced = new ArrayList<>(entries);
        replaced.set(replaced.size() - 1, next);
        return replaced;
    }

    static Optional<OutputHistoryEntry> newest(List<OutputHistoryEntry> entries, Predicate<OutputHistoryEntry> which) {
        return entries.reversed().stream().filter(which).findFirst();
    }
}
