package org.bolabaden.outrider.cli.edit.merge;

import com.github.difflib.DiffUtils;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Merges an owner's changes of a text with those of a new version. Unlike diff3 and git, it accepts changes of
 * neighbouring lines, and additions at the same place. Indentation tells in which order those belong.
 */
final class LineMerge {
    /** Replaces the base's lines from {@code from} to just before {@code to}. */
    private record Change(int from, int to, List<String> lines) {
        boolean adds() {
            return from == to;
        }

        boolean replaces(int line) {
            return from <= line && line < to;
        }
    }

    /** The two versions of a place that both have changed. */
    record Conflict(List<String> yours, List<String> next) {}

    private final List<String> base;
    private final List<Change> yours;
    private final List<Change> next;

    LineMerge(String yours, String base, String next) {
        this.base = ByteText.lines(base);
        this.yours = changes(this.base, yours);
        this.next = changes(this.base, next);
    }

    private static List<Change> changes(List<String> base, String version) {
        return DiffUtils.diff(base, ByteText.lines(version)).getDeltas().stream()
                .map(delta -> new Change(
                        delta.getSource().getPosition(),
                        delta.getSource().getPosition() + delta.getSource().size(),
                        delta.getTarget().getLines()))
                .toList();
    }

    List<Conflict> conflicts() {
        return yours.stream()
                .flatMap(one -> next.stream()
                        .filter(other -> clash(one, other))
                        .map(other -> new Conflict(one.lines, other.lines)))
                .toList();
    }

    private static boolean clash(Change yours, Change next) {
        if (yours.from < next.to && next.from < yours.to) {
            return yours.from != next.from || !yours.lines.equals(next.lines);
        }
        // The owner's lines end the block that the new ones would continue.
        return next.adds() && !yours.adds() && yours.to == next.from && endOfBlock(yours.lines, next.lines) > 0;
    }

    /** Returns the merged text; empty if there is a conflict. */
    Optional<String> text() {
        if (!conflicts().isEmpty()) {
            return Optional.empty();
        }
        List<String> merged = new ArrayList<>(additions(0));
        for (int line = 0; line < base.size(); line++) {
            merged.addAll(inPlaceOf(line));
            merged.addAll(additions(line + 1));
        }
        return Optional.of(ByteText.joined(merged));
    }

    private List<String> inPlaceOf(int line) {
        return Stream.concat(yours.stream(), next.stream())
                .filter(change -> change.replaces(line))
                .findFirst()
                .map(change -> change.from == line ? change.lines : List.<String>of())
                .orElse(List.of(base.get(line)));
    }

    /** The new version's lines go into the block that they continue. */
    private List<String> additions(int before) {
        List<String> merged = new ArrayList<>(added(yours, before));
        List<String> added = added(next, before);
        if (!merged.equals(added)) {
            int end = endOfBlock(merged, added);
            merged.addAll(end < 0 ? merged.size() : end, added);
        }
        return merged;
    }

    private static List<String> added(List<Change> changes, int before) {
        return changes.stream()
                .filter(change -> change.adds() && change.from == before)
                .flatMap(change -> change.lines.stream())
                .toList();
    }

    /** Returns the index of the first line that is indented less than the block's first, or -1. */
    private static int endOfBlock(List<String> lines, List<String> block) {
        int depth = block.stream()
                .filter(line -> !ByteText.isBlankOrComment(line))
                .mapToInt(ByteText::indent)
                .findFirst()
                .orElse(0);
        return IntStream.range(0, lines.size())
                .filter(at -> !ByteText.isBlankOrComment(lines.get(at)) && ByteText.indent(lines.get(at)) < depth)
                .findFirst()
                .orElse(-1);
    }
}
