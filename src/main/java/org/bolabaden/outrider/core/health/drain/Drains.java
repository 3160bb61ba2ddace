package org.bolabaden.outrider.core.health.drain;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;

/**
 * A set of drains from any nodes, with at most one for each target and originating node. Immutable.
 *
 * @param all the drains, sorted by target
 * @param holds the holds of running redeploys, which take no backend out
 */
public record Drains(List<Drain> all, List<SiteHold> holds) {
    private static final int FEW = 32;
    private static final Comparator<DrainTarget> BY_TARGET =
            Comparator.comparing(DrainTarget::kind).thenComparing(DrainTarget::toString);
    private static final Comparator<Drain> ORDER =
            Comparator.comparing(Drain::target, BY_TARGET).thenComparing(Drain::by);
    // Ranks drains by strength: a forced drain wins, then the one that lasts longer, then the older.
    private static final Comparator<Drain> STRENGTH = Comparator.comparing(Drain::forced)
            .thenComparing(drain -> drain.until().orElse(Instant.MAX))
            .thenComparing(Drain::since, Comparator.reverseOrder());

    /** The empty set of drains. Declared after the comparators, which the constructor uses. */
    public static final Drains NONE = new Drains(List.of());

    public Drains {
        all = all.stream().sorted(ORDER).toList();
        holds = List.copyOf(holds);
    }

    /** Creates a set without holds. */
    public Drains(List<Drain> all) {
        this(all, List.of());
    }

    /** Returns a copy with these holds instead. */
    public Drains withHolds(List<SiteHold> others) {
        return holds.equals(others) ? this : new Drains(all, others);
    }

    /** Returns a copy with this drain, which replaces any drain of the same node for the same target. */
    public Drains with(Drain drain) {
        List<Drain> more = new ArrayList<>(all);
        more.removeIf(
                other -> other.target().equals(drain.target()) && other.by().equals(drain.by()));
        more.add(drain);
        return new Drains(more, holds);
    }

    /** Returns a copy without the drains of this target. */
    public Drains without(DrainTarget target) {
        return new Drains(
                all.stream().filter(drain -> !drain.target().equals(target)).toList(), holds);
    }

    /** Returns the drains that were made on that node. */
    public Drains by(NodeName node) {
        return new Drains(all.stream().filter(drain -> drain.by().equals(node)).toList());
    }

    /** Returns a copy without the revoked drains. */
    public Drains without(Set<DrainId> revoked) {
        return all.isEmpty() || revoked.isEmpty()
                ? this
                : new Drains(
                        all.stream()
                                .filter(drain -> !revoked.contains(drain.id()))
                                .toList(),
                        holds);
    }

    /** Returns the union of these drains and the others. */
    public Drains and(Drains others) {
        Drains union = this;
        for (Drain drain : others.all) {
            union = union.with(drain);
        }
        return union;
    }

    /** Returns a copy in which each drain ends later by the given time. */
    Drains later(Duration by) {
        return new Drains(all.stream().map(drain -> drain.later(by)).toList(), holds);
    }

    /** Returns the drains that have not expired at that instant. */
    public Drains at(Instant now) {
        return all.stream().noneMatch(drain -> drain.isOver(now))
                ? this
                : new Drains(all.stream().filter(drain -> !drain.isOver(now)).toList(), holds);
    }

    /** Returns the drains that have expired at that instant. */
    public List<Drain> overAt(Instant now) {
        return all.stream().filter(drain -> drain.isOver(now)).toList();
    }

    /** Returns when the next drain or hold expires after that instant; empty if none does. */
    public Optional<Instant> nextEnd(Instant now) {
        return Stream.concat(all.stream().map(Drain::until), holds.stream().map(SiteHold::until))
                .flatMap(Optional::stream)
                .filter(end -> end.isAfter(now))
                .min(Comparator.naturalOrder());
    }

    /** Returns the strongest drain of exactly this target, if there is one. */
    public Optional<Drain> of(DrainTarget target) {
        return all.stream().filter(drain -> drain.target().equals(target)).max(STRENGTH);
    }

    /** Returns the strongest drain that covers this backend, if there is one. */
    public Optional<Drain> covering(Service service, Backend backend) {
        // This runs for each backend in each plan, so among many drains only the targets that can cover it are looked
        // up.
        return all.isEmpty()
                ? Optional.empty()
                : (all.size() <= FEW
                                ? all.stream()
                                : DrainTarget.covering(service, backend)
                                        .sorted(BY_TARGET)
                                        .flatMap(this::forTarget))
                        .filter(drain -> drain.target().covers(service, backend))
                        .max(STRENGTH);
    }

    private Stream<Drain> forTarget(DrainTarget target) {
        int first = 0;
        for (int end = all.size(); first < end; ) {
            int middle = (first + end) >>> 1;
            if (BY_TARGET.compare(all.get(middle).target(), target) < 0) {
                first = middle + 1;
            } else {
                end = middle;
            }
        }
        return all.subList(first, all.size()).stream()
                .takeWhile(drain -> drain.target().equals(target));
    }

    /**
     * Returns the services whose clients get the maintenance page. Of two nodes' pages for one service, the later one
     * counts.
     */
    public Map<ServiceName, MaintenancePageSettings> closures() {
        Map<ServiceName, MaintenancePageSettings> closures = new TreeMap<>();
        all.stream()
                .filter(drain -> drain.closure().isPresent())
                .sorted(Comparator.comparing(Drain::since))
                .forEach(drain -> {
                    if (drain.target() instanceof DrainTarget.OfService of) {
                        closures.put(of.service(), drain.closure().orElseThrow());
                    }
                });
        return closures;
    }

    /** Whether a node is drained, by any of its names. */
    public boolean ofNode(Predicate<NodeName> isCalled) {
        return all.stream()
                .anyMatch(drain -> drain.target() instanceof DrainTarget.OfNode of && isCalled.test(of.node()));
    }

    public boolean isEmpty() {
        return all.isEmpty();
    }

    /** Returns the backends of the registry that these drains concern. */
    public Set<BackendId> among(Registry registry) {
        return all().stream()
                .flatMap(drain -> drain.target().among(registry).stream())
                .collect(Collectors.toSet());
    }
}
