package org.bolabaden.outrider.cli.edit.merge;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.BinaryOperator;

/**
 * The node whose edits {@code outrider apply} brings to the others.
 *
 * @param shared its shared files by their paths
 * @param hasEdge whether it runs the installer's Traefik
 */
public record Sender(Map<String, String> shared, History history, boolean hasEdge) {
    /**
     * What one node gets.
     *
     * @param sent the sender's files, translated for it
     * @param history the editions that it lacks, translated in the same way
     */
    public record Change(Map<String, String> sent, Plan plan, History history) {}

    /**
     * Returns a new edition of each file that was changed or deleted since its last one.
     *
     * @param installed the files that the installer has written on this node
     * @param overwritten these get an edition even if they are unchanged
     */
    public History newEditions(String name, Set<String> installed, Set<String> overwritten) {
        SortedSet<String> files = history.files();
        files.addAll(shared.keySet());
        files.addAll(installed);
        List<Edition> editions = files.stream()
                .filter(file -> shared.containsKey(file) || canDelete(file))
                .map(file -> new Edition(name, history.newest(file), file))
                .filter(edition -> overwritten.contains(edition.file())
                        || edition.parents().size() != 1
                        || differsFrom(edition.parents().getFirst(), edition.file()))
                .toList();
        return History.of(editions, edition -> asEdition(shared, edition.file()));
    }

    /** Returns the named files that have changed since this node last sent or took them. */
    public List<String> replacedFiles() {
        return shared.keySet().stream()
                .filter(file -> !SharedFiles.isConfiguration(file))
                .filter(file -> history.newest(file).stream().limit(1).anyMatch(name -> differsFrom(name, file)))
                .sorted()
                .toList();
    }

    /**
     * Returns this node as it was at its last run, for a node that has missed that run. What its owner has edited since
     * is left out. A named file has no text in the history, so it is shared only if it is unchanged.
     *
     * @param overwritten the files that the other node is about to overwrite here
     */
    public Sender asOfLastRun(Receiver receiver, Set<String> overwritten) {
        History offered = history.without(overwritten);
        Map<String, String> files = new HashMap<>();
        offered.sharedWith(offered.index(), receiver.installed()).forEach((file, text) -> {
            if (SharedFiles.isConfiguration(file)) {
                files.put(file, text);
            } else if (asEdition(shared, file).equals(Optional.of(text))) {
                files.put(file, shared.getOrDefault(file, ""));
            }
        });
        return new Sender(files, offered, hasEdge);
    }

    /**
     * Plans the change of one node.
     *
     * @param overwritten the files whose edits it loses
     * @param fresh what {@link #newEditions} has returned
     */
    public Change changeOf(Receiver receiver, Translation translation, Set<String> overwritten, History fresh) {
        Map<String, String> base = history.sharedWith(receiver.editions(), receiver.installed());
        Map<String, String> sent = translated(shared, receiver, translation::of);
        Plan plan = Plan.of(receiver.present(), translated(base, receiver, translation::ofBase), sent, overwritten);
        List<Edition> lacking = new ArrayList<>(history.index());
        lacking.removeAll(Set.copyOf(receiver.editions()));
        lacking.addAll(fresh.index());
        lacking.removeIf(edition -> !receiver.follows(edition.file(), this, sent, plan));
        History brought = History.of(
                lacking,
                edition -> fresh.index().contains(edition)
                        ? asEdition(sent, edition.file())
                        : history.text(edition.name(), edition.file())
                                .map(text -> translation.ofEdition(edition.file(), text)));
        return new Change(sent, plan, brought);
    }

    /** The lack of a named file is no deletion, because it may just be unnamed. */
    boolean canDelete(String file) {
        return SharedFiles.isConfiguration(file) && SharedFiles.belongsTo(hasEdge, file);
    }

    private Map<String, String> translated(Map<String, String> files, Receiver receiver, BinaryOperator<String> how) {
        Map<String, String> translated = new HashMap<>();
        files.forEach((file, text) -> {
            if (SharedFiles.belongsTo(hasEdge && receiver.hasEdge(), file)) {
                translated.put(file, how.apply(file, text));
            }
        });
        return translated;
    }

    private boolean differsFrom(String edition, String file) {
        return !asEdition(shared, file).equals(history.text(edition, file));
    }

    private static Optional<String> asEdition(Map<String, String> files, String file) {
        return Optional.ofNullable(files.get(file)).map(text -> SharedFiles.asEdition(file, text));
    }
}
