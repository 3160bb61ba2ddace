package org.bolabaden.outrider.cli.edit.merge;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * The editions that a node knows. Each file has a history of its own, as in git. The newest editions that two nodes
 * share tell whose edit a difference is. Before the first one, the base is what the installer wrote.
 *
 * @param index the newest edition first
 * @param texts by {@link Edition#path}; a deletion has none
 */
public record History(List<Edition> index, Map<String, String> texts) {
    /** Returns those editions, with the text that the function gives each. */
    static History of(List<Edition> index, Function<Edition, Optional<String>> text) {
        Map<String, String> texts = new HashMap<>();
        index.forEach(edition -> text.apply(edition).ifPresent(found -> texts.put(edition.path(), found)));
        return new History(index, texts);
    }

    /** Returns the history without the editions of those files. */
    History without(Set<String> files) {
        return new History(
                index.stream()
                        .filter(edition -> !files.contains(edition.file()))
                        .toList(),
                texts);
    }

    SortedSet<String> files() {
        return new TreeSet<>(index.stream().map(Edition::file).toList());
    }

    Optional<String> text(String name, String file) {
        return Optional.ofNullable(texts.get(name + "/" + file));
    }

    /** Returns the editions of a file that have no successor. There are several if nodes have sent it side by side. */
    List<String> newest(String file) {
        return newestCommon(file, names(index, file), names(index, file));
    }

    /** Returns the merge base of each file with a node that knows those editions, and got those files installed. */
    Map<String, String> sharedWith(List<Edition> other, Map<String, String> installed) {
        Map<String, String> bases = new HashMap<>(installed);
        for (String file : files()) {
            base(file, names(index, file), names(other, file), Optional.ofNullable(installed.get(file)))
                    .ifPresentOrElse(text -> bases.put(file, text), () -> bases.remove(file));
        }
        return bases;
    }

    /**
     * Editions that were made side by side are merged. If they conflict, the newer one was sent with --overwrite, and
     * counts.
     */
    private Optional<String> base(String file, List<String> one, List<String> other, Optional<String> installed) {
        List<String> common = newestCommon(file, one, other);
        Optional<String> base = common.isEmpty() ? installed : text(common.getFirst(), file);
        for (int next = 1; next < common.size(); next++) {
            Optional<String> older = base(file, common.subList(0, next), List.of(common.get(next)), installed);
            Optional<String> merged = new FileMerge(base, older, text(common.get(next), file)).of(file);
            if (merged.isPresent()) {
                base = merged.filter(text -> !text.isEmpty());
            }
        }
        return base;
    }

    /** Returns the editions from which both lists descend, and which are no ancestors of another such edition. */
    private List<String> newestCommon(String file, List<String> one, List<String> other) {
        Set<String> first = new HashSet<>(one);
        Set<String> second = new HashSet<>(other);
        Set<String> older = new HashSet<>();
        List<String> newest = new ArrayList<>();
        for (Edition edition : ofFile(index, file)) {
            if (first.contains(edition.name())) {
                first.addAll(edition.parents());
            }
            if (second.contains(edition.name())) {
                second.addAll(edition.parents());
            }
            if (first.contains(edition.name()) && second.contains(edition.name())) {
                if (older.add(edition.name())) {
                    newest.add(edition.name());
                }
                older.addAll(edition.parents());
            }
        }
        return newest;
    }

    private static List<Edition> ofFile(List<Edition> editions, String file) {
        return editions.stream().filter(edition -> edition.file().equals(file)).toList();
    }

    private static List<String> names(List<Edition> editions, String file) {
        return ofFile(editions, file).stream().map(Edition::name).toList();
    }
}
