package org.bolabaden.outrider.fleet.holders;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/**
 * The data that a container keeps on its own node: its mounts, and those of the containers that it depends on.
 * Immutable.
 *
 * @param prepared the volumes among them that another container has written, as in a move or a restore. Only their own
 *     node knows that
 */
public record OwnData(List<DataMount> mounts, Set<String> prepared) {

    /** Each node stores and repeats the mounts of every holder, and a container may depend on a whole stack. */
    private static final int MAX_RECORDED = 8;

    private static final Comparator<DataMount> ORDER = Comparator.comparing(DataMount::kind)
            .thenComparing(DataMount::service)
            .thenComparing(DataMount::path)
            .thenComparing(DataMount::source);

    /** The data of a container that has none, or of which nothing is known. */
    public static final OwnData NONE = new OwnData(List.of(), Set.of());

    public OwnData {
        mounts = mounts.stream().sorted(ORDER).toList();
        prepared = Set.copyOf(prepared);
    }

    public boolean isEmpty() {
        return mounts.isEmpty();
    }

    /** Returns true if two containers of one node have the same volumes and paths. */
    public boolean isSameAs(OwnData other) {
        return sources().equals(other.sources());
    }

    private Set<String> sources() {
        return mounts.stream().map(DataMount::source).collect(Collectors.toSet());
    }

    /** Names the first mount, as in {@code the volume notes_data at /data}. */
    public String description() {
        return switch (mounts.size()) {
            case 0 -> "a writable mount";
            case 1 -> mounts.getFirst().description();
            default -> mounts.getFirst().description() + " and " + (mounts.size() - 1) + " more";
        };
    }

    /** Returns the part that a {@link HolderRecord} keeps. */
    OwnData recorded() {
        return mounts.size() <= MAX_RECORDED && prepared.isEmpty()
                ? this
                : new OwnData(mounts.subList(0, Math.min(mounts.size(), MAX_RECORDED)), Set.of());
    }

    /**
     * Returns the mount of this data in whose place a successor has an empty volume, or an unrelated one. Docker tells
     * nothing of a directory's content, so a bind mount is taken to have the data.
     *
     * @param onSameNode false if the successor is on another node, where a volume's name says nothing
     */
    Optional<DataMount> missingIn(OwnData successor, boolean onSameNode) {
        if (successor.isEmpty() || (onSameNode && mounts.equals(successor.mounts))) {
            return Optional.empty();
        }
        BiPredicate<DataMount, DataMount> continues = (mount, old) -> onSameNode && mount.continues(old);
        return mounts.stream()
                .filter(old -> old.kind() != DataMount.Kind.ANONYMOUS)
                .filter(old -> successor.mounts.stream().noneMatch(mount -> continues.test(mount, old)))
                .filter(old -> successor.mounts.stream()
                        .anyMatch(mount -> mount.overlaps(old)
                                && mount.kind() != DataMount.Kind.BIND
                                && !successor.prepared.contains(mount.source())
                                && mounts.stream().noneMatch(other -> continues.test(mount, other))))
                .findFirst();
    }
}
