package org.bolabaden.outrider.features.distribution.git;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.observe.PrintableText;

/**
 * The files of a commit below the configured path, as git lists them before any is written.
 *
 * <p>Links and submodules are refused instead of skipped. If {@code services.d} were one, its include would match
 * nothing, and its services would vanish without an error.
 */
record GitTreeListing(List<Entry> entries) {
    /**
     * The most files that a registry fetched from git may have. In a larger repository, {@code path} in
     * distribution.yaml must name the registry's directory.
     */
    static final int MAX_FILES = 10_000;

    static final long MAX_BYTES = 64L << 20;

    private static final int MAX_SHOWN = 200;
    private static final String UNKNOWN = "?";
    private static final Pattern LINE =
            Pattern.compile("([0-7]{6}) (\\w+) [0-9a-f]+ +([0-9]{1,18}|-)\t(.*)", Pattern.DOTALL);
    private static final String REMEDY =
            "; fix it, or keep services.yaml in a directory of its own and set" + " path in distribution.yaml";

    /** One file in a commit's listing. */
    record Entry(String mode, long bytes, String name) {}

    GitTreeListing {
        entries = List.copyOf(entries);
    }

    /** Reads what {@code git ls-tree -r -l -z} prints. */
    static GitTreeListing of(String listing) {
        return new GitTreeListing(Stream.of(listing.split("\0", -1))
                .filter(line -> !line.isEmpty())
                .map(GitTreeListing::entry)
                .toList());
    }

    private static Entry entry(String listed) {
        Matcher line = LINE.matcher(listed);
        if (!line.matches()) {
            // An unparsable entry is kept and later refused, so that nothing is exported without being checked.
            return new Entry(UNKNOWN, 0, listed);
        }
        return new Entry(line.group(1), line.group(3).equals("-") ? 0 : Long.parseLong(line.group(3)), line.group(4));
    }

    /** Returns why the commit is refused, or empty if it is acceptable. */
    Optional<String> refusal() {
        if (entries.size() > MAX_FILES) {
            return Optional.of("has more than " + MAX_FILES + " files" + REMEDY);
        }
        if (entries.stream()
                        .mapToLong(entry -> Math.min(entry.bytes(), MAX_BYTES + 1))
                        .sum()
                > MAX_BYTES) {
            return Optional.of("has more than " + (MAX_BYTES >> 20) + " MiB of files" + REMEDY);
        }
        return entries.stream()
                .flatMap(entry -> refusal(entry).stream())
                .findFirst()
                .or(this::collision);
    }

    private static Optional<String> refusal(Entry entry) {
        if (entry.mode().equals(UNKNOWN)) {
            return Optional.of("has '" + shown(entry) + "', which git lists in an unknown format" + REMEDY);
        }
        if (entry.name().codePoints().anyMatch(c -> PrintableText.isHidden(c) || c == 0xFFFD)) {
            return Optional.of("has a file whose name is not plain text in UTF-8" + REMEDY);
        }
        return switch (entry.mode()) {
            case "120000" ->
                Optional.of("has the symbolic link '" + shown(entry) + "', but links are not" + " supported" + REMEDY);
            case "160000" ->
                Optional.of("has the submodule '" + shown(entry) + "', but submodules are not" + " supported" + REMEDY);
            default -> Optional.empty();
        };
    }

    private static String shown(Entry entry) {
        return PrintableText.escaped(entry.name(), MAX_SHOWN);
    }

    /** Finds names that differ only in case, which are one file on some machines and two on others. */
    private Optional<String> collision() {
        Map<String, String> seen = new HashMap<>();
        for (Entry entry : entries) {
            String other = seen.put(entry.name().toLowerCase(Locale.ROOT), entry.name());
            if (other != null) {
                return Optional.of("has '" + PrintableText.escaped(other, MAX_SHOWN) + "' and '" + shown(entry)
                        + "', which differ only in case" + REMEDY);
            }
        }
        return Optional.empty();
    }
}
