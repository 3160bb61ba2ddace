package org.bolabaden.outrider.cli.edit.merge;

import java.util.List;

/**
 * A line of a history's index: a version of one file that a node has sent.
 *
 * @param name begins with a counter, because the nodes' clocks may differ
 * @param parents the newest editions of the file that the node knew
 */
public record Edition(String name, List<String> parents, String file) {
    /** Reads an index, which has the newest edition first. */
    public static List<Edition> parse(String index) {
        return ByteText.lines(index).stream().map(Edition::of).toList();
    }

    private static Edition of(String line) {
        String[] fields = line.split("\t", 3);
        if (fields.length < 3 || !fields[0].matches("\\d{1,9}(-.*)?")) {
            throw new IllegalArgumentException("a node's made/history/index has the damaged line '"
                    + ByteText.unicode(line) + "': delete that line");
        }
        return new Edition(fields[0], fields[1].isEmpty() ? List.of() : List.of(fields[1].split(" ")), fields[2]);
    }

    /** Returns the text of an index. */
    public static String index(List<Edition> editions) {
        return ByteText.joined(editions.stream()
                .map(edition -> edition.name + "\t" + String.join(" ", edition.parents) + "\t" + edition.file)
                .toList());
    }

    /** Returns a name that sorts after those of all these editions. */
    public static String nameAfter(List<Edition> known, String unique) {
        int last = known.stream()
                .mapToInt(edition -> Integer.parseInt(edition.name.split("-", 2)[0]))
                .max()
                .orElse(0);
        return "%08d-%.8s".formatted(last + 1, unique);
    }

    /** Returns where a history keeps the text. */
    public String path() {
        return name + "/" + file;
    }
}
