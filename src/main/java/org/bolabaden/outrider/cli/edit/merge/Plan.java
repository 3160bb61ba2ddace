package org.bolabaden.outrider.cli.edit.merge;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * What another node's edits change on a node.
 *
 * @param merged its files after the change
 */
public record Plan(List<Step> steps, Map<String, String> merged) {
    /** What happens to a file. With {@code KEEP}, the node's own edits stay in it. */
    public enum Action {
        ADD,
        CHANGE,
        REMOVE,
        KEEP,
        CONFLICT
    }

    /** A file may have two steps: one that changes it, and one that keeps a part of it. */
    public record Step(Action action, String file) {
        /** Returns the line that the scripts read. */
        public String line() {
            return action.name().toLowerCase(Locale.ROOT) + " " + file;
        }
    }

    /**
     * Compares three versions of each file.
     *
     * @param base what the sender shared before, as editions
     * @param sent what it shares now
     * @param overwritten the files whose edits the node loses
     */
    static Plan of(
            Map<String, String> present, Map<String, String> base, Map<String, String> sent, Set<String> overwritten) {
        SortedSet<String> files = new TreeSet<>(overwritten);
        files.addAll(base.keySet());
        files.addAll(sent.keySet());
        List<Step> steps = new ArrayList<>();
        Map<String, String> merged = new HashMap<>(present);
        for (String file : files) {
            FileMerge versions = FileMerge.between(file, present, base, sent);
            if (isLeftAlone(file, versions)) {
                continue;
            }
            Optional<String> result = SharedFiles.isConfiguration(file)
                    ? mergeLines(file, versions, overwritten.contains(file))
                    : chooseWhole(file, versions, overwritten.contains(file));
            if (result.isEmpty()) {
                steps.add(new Step(Action.CONFLICT, file));
                continue;
            }
            Optional<String> after = fileOf(result.get(), versions);
            after.ifPresentOrElse(text -> merged.put(file, text), () -> merged.remove(file));
            change(versions.theirs(), after).ifPresent(action -> steps.add(new Step(action, file)));
            if (!after.equals(versions.ours())) {
                steps.add(new Step(Action.KEEP, file));
            }
        }
        return new Plan(steps, merged);
    }

    /** A file that is no longer named stays where it is. */
    private static boolean isLeftAlone(String file, FileMerge versions) {
        return versions.theirs().equals(versions.ours())
                || versions.theirs().filter(SharedFiles::isLocal).isPresent()
                || (versions.ours().isEmpty() && !SharedFiles.isConfiguration(file));
    }

    private static Optional<String> mergeLines(String file, FileMerge versions, boolean overwrites) {
        Optional<String> base = overwrites ? versions.theirs().map(SharedFiles::withoutLocalLines) : versions.base();
        return new FileMerge(versions.theirs(), base, versions.ours()).of(file);
    }

    /** The installer leaves a secret that it was not given empty. */
    private static Optional<String> chooseWhole(String file, FileMerge versions, boolean overwrites) {
        String theirs = versions.theirs().orElse("");
        boolean isUnedited = versions.base().isEmpty()
                ? theirs.chars().allMatch(character -> character == '\n')
                : versions.base().equals(versions.theirs().map(text -> SharedFiles.asEdition(file, text)));
        if (overwrites || isUnedited) {
            return versions.ours();
        }
        return Optional.of(theirs)
                .filter(_ -> versions.base().equals(versions.ours().map(text -> SharedFiles.asEdition(file, text))));
    }

    /** An empty text is a deletion, unless the sender has an empty file, or the node has emptied a shared one. */
    private static Optional<String> fileOf(String text, FileMerge versions) {
        boolean staysEmpty = versions.ours().isPresent()
                && (versions.ours().get().isEmpty() || versions.theirs().equals(Optional.of("")));
        return text.isEmpty() && !staysEmpty ? Optional.empty() : Optional.of(text);
    }

    private static Optional<Action> change(Optional<String> before, Optional<String> after) {
        if (before.equals(after)) {
            return Optional.empty();
        }
        if (after.isEmpty()) {
            return Optional.of(Action.REMOVE);
        }
        return Optional.of(before.isEmpty() ? Action.ADD : Action.CHANGE);
    }
}
