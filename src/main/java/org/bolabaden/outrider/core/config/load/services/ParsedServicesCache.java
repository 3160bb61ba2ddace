package org.bolabaden.outrider.core.config.load.services;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.stream.IntStream;
import org.bolabaden.outrider.core.config.yaml.YamlReader;

/**
 * The decoded services of one file, each with the place of its text. With them, an edit of a large file is parsed and
 * decoded only where the text differs: the services that stand in the unchanged beginning and end are
 * {@linkplain #shorten cut out} and put back afterwards. Immutable and pure.
 *
 * <p>A service that is put back still has the positions of the text in which it was decoded. So a load that finds an
 * error must be repeated on the whole text.
 */
public final class ParsedServicesCache {
    public static final ParsedServicesCache NONE = new ParsedServicesCache("", List.of(), 0);

    private final String text;
    private final List<Entry> entries;

    // The file has at most this many YAML values. The count of what is cut out is not known, so each edit only adds to
    // it.
    private final int maxValues;

    /**
     * A service in the text.
     *
     * @param begin the offset of the line that has its name
     * @param end the offset of the next service's line; -1 if the service may not be cut out
     */
    private record Entry(DecodedServiceEntry service, int begin, int end) {
        Entry moved(int by) {
            return new Entry(service, begin + by, end + by);
        }
    }

    private ParsedServicesCache(String text, List<Entry> entries, int maxValues) {
        this.text = text;
        this.entries = entries;
        this.maxValues = maxValues;
    }

    public int maxValues() {
        return maxValues;
    }

    public List<DecodedServiceEntry> services() {
        return entries.stream().map(Entry::service).toList();
    }

    /** Finds the services that need not be read of the file's next text. */
    public Shortened shorten(String next) {
        return new Shortened(next, maxValues, refersToOtherLines(next) ? List.of() : unchangedRuns(next));
    }

    /**
     * Returns true if the meaning of a line may depend on a distant one, by an anchor, a tag or a merge, or if a line
     * may end without a line feed. It errs towards true.
     */
    private static boolean refersToOtherLines(String text) {
        return text.contains("<<")
                || offsets(text, '\r').anyMatch(at -> !text.startsWith("\n", at + 1))
                || IntStream.concat(offsets(text, '&'), offsets(text, '!'))
                        .anyMatch(at -> at == 0 || !Character.isLetterOrDigit(text.charAt(at - 1)));
    }

    private static IntStream offsets(String text, char letter) {
        return IntStream.iterate(text.indexOf(letter), at -> at >= 0, at -> text.indexOf(letter, at + 1));
    }

    /**
     * Returns each run of three or more adjacent services whose text is unchanged, at their places in the next text.
     */
    private List<List<Entry>> unchangedRuns(String next) {
        int shorter = Math.min(text.length(), next.length());
        int shift = next.length() - text.length();
        int sameBeginning = 0;
        while (sameBeginning < shorter && text.charAt(sameBeginning) == next.charAt(sameBeginning)) {
            sameBeginning++;
        }
        int sameFrom = text.length();
        while (text.length() - sameFrom < shorter - sameBeginning
                && text.charAt(sameFrom - 1) == next.charAt(sameFrom - 1 + shift)) {
            sameFrom--;
        }
        List<List<Entry>> runs = new ArrayList<>();
        runs.add(new ArrayList<>());
        for (Entry entry : entries) {
            if (entry.end >= 0 && entry.end <= sameBeginning) {
                runs.getLast().add(entry);
            } else if (entry.end >= 0 && entry.begin > sameFrom) {
                runs.getLast().add(entry.moved(shift));
            } else if (!runs.getLast().isEmpty()) {
                runs.add(new ArrayList<>());
            }
        }
        runs.removeIf(run -> run.size() < 3);
        return runs;
    }

    /**
     * A text without the inner services of each unchanged run. The first and the last of a run stay, since they show
     * whether the parser meets the run in the same state as before.
     */
    public static final class Shortened {
        private final String whole;
        private final int earlierValues;
        private final List<List<Entry>> runs;

        private Shortened(String whole, int earlierValues, List<List<Entry>> runs) {
            this.whole = whole;
            this.earlierValues = runs.isEmpty() ? 0 : earlierValues;
            this.runs = runs;
        }

        boolean isWhole() {
            return runs.isEmpty();
        }

        /**
         * Returns the text to parse. It has empty lines in place of those that are cut out, so that all others keep
         * their numbers.
         */
        public String text() {
            StringBuilder text = new StringBuilder();
            int from = 0;
            for (List<Entry> run : runs.stream()
                    .sorted(Comparator.comparingInt(one -> one.getFirst().begin))
                    .toList()) {
                String inner = whole.substring(run.getFirst().end, run.getLast().begin);
                text.append(whole, from, run.getFirst().end)
                        .repeat('\n', (int) offsets(inner, '\n').count());
                from = run.getLast().begin;
            }
            return isWhole() ? whole : text.append(whole.substring(from)).toString();
        }

        /**
         * Puts the services that were cut out back among those of the parsed text. Empty if the whole text may mean
         * something else, or may have too many values.
         *
         * @param values how many YAML values the parsed text has
         * @param linesWithFiles the lines that name a file. Whether that is allowed depends on the disk, so it is
         *     judged at each load
         */
        public Optional<ParsedServicesCache> complete(
                List<DecodedServiceEntry> decoded, int values, NavigableSet<Integer> linesWithFiles) {
            int[] lineEnds = offsets(whole, '\n').toArray();
            boolean standAlone = !refersToOtherLines(whole);
            List<Entry> all = new ArrayList<>();
            int run = 0;
            for (int at = 0; at < decoded.size(); at++) {
                DecodedServiceEntry service = decoded.get(at);
                DecodedServiceEntry next = decoded.get(Math.min(at + 1, decoded.size() - 1));
                int begin = standAlone ? begin(service, lineEnds) : -1;
                boolean bounded = begin >= 0 && follows(next, service);
                int end = bounded
                                && linesWithFiles
                                        .subSet(line(service), line(next))
                                        .isEmpty()
                        ? begin(next, lineEnds)
                        : -1;
                if (run < runs.size() && spans(runs.get(run), service, begin, end)) {
                    List<Entry> kept = runs.get(run++);
                    all.addAll(kept.subList(0, kept.size() - 1));
                } else {
                    all.add(new Entry(service, begin, end));
                }
            }
            return isWhole() || (run == runs.size() && earlierValues + values <= YamlReader.MAX_VALUES)
                    ? Optional.of(new ParsedServicesCache(whole, all, earlierValues + values))
                    : Optional.empty();
        }

        private static boolean spans(List<Entry> run, DecodedServiceEntry service, int begin, int end) {
            return run.getFirst().begin == begin
                    && run.getLast().begin == end
                    && run.getFirst().service.section() == service.section();
        }

        private static boolean follows(DecodedServiceEntry next, DecodedServiceEntry service) {
            return next.section() == service.section()
                    && line(next) > line(service)
                    && next.readsOf().isEmpty()
                    && service.readsOf().isEmpty();
        }

        /** Returns the offset of the service's line, or -1 if anything stands before its name there. */
        private int begin(DecodedServiceEntry service, int[] lineEnds) {
            int begin = line(service) == 1 ? 0 : lineEnds[line(service) - 2] + 1;
            return whole.substring(begin, begin + service.name().position().column() - 1)
                            .isBlank()
                    ? begin
                    : -1;
        }

        private static int line(DecodedServiceEntry service) {
            return service.name().position().line();
        }
    }
}
