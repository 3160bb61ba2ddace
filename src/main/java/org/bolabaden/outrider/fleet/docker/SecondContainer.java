package org.bolabaden.outrider.fleet.docker;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.bolabaden.outrider.config.registry.routes.CopyPolicy;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.support.cause.Cause;
import org.bolabaden.outrider.support.cause.CauseKind;

/**
 * A container that would share the clients of an earlier one on its node, and has other data: a replica with an
 * anonymous volume of its own, for example. The holders do not tell the containers of one project apart. Pure.
 */
public record SecondContainer(ListedContainer second, ListedContainer first) {
    /** Compose keeps a replica's number when it recreates the container. */
    private static final Comparator<ListedContainer> FIRST_COME = Comparator.comparingInt(SecondContainer::number)
            .thenComparingLong(ListedContainer::created)
            .thenComparing(ListedContainer::name);

    /**
     * Finds the second containers.
     *
     * @param preference decides before the replica's number and its age
     */
    public static List<SecondContainer> among(List<ListedContainer> all, Comparator<ListedContainer> preference) {
        Map<String, List<ListedContainer>> earlier = new HashMap<>();
        List<SecondContainer> found = new ArrayList<>();
        all.stream()
                .sorted(preference.thenComparing(FIRST_COME))
                .forEach(next -> firstFor(next, earlier)
                        .ifPresentOrElse(
                                first -> found.add(new SecondContainer(next, first)),
                                () -> next.requester()
                                        .requests()
                                        .forEach(request -> earlier.computeIfAbsent(request, _ -> new ArrayList<>())
                                                .add(next))));
        return found;
    }

    /** Finds the second replicas of each Compose service among those with {@code outrider.tcp} or {@code outrider.http}. */
    static List<SecondContainer> atPublishedPorts(List<ListedContainer> all) {
        return all.stream()
                .filter(one -> one.container().hasLabelBelow("outrider.tcp")
                        || one.container().hasLabelBelow("outrider.http"))
                .collect(Collectors.groupingBy(
                        one -> one.container().project() + " " + one.container().name()))
                .values()
                .stream()
                .flatMap(replicas -> among(replicas, FIRST_COME).stream())
                .toList();
    }

    private static Optional<ListedContainer> firstFor(
            ListedContainer next, Map<String, List<ListedContainer>> earlier) {
        return next.requester().requests().stream()
                .flatMap(request -> earlier.getOrDefault(request, List.of()).stream())
                .filter(first -> excludes(first, next))
                .min(FIRST_COME);
    }

    /** A stopped container of another project is left to the holders, which know whether it has ever served. */
    private static boolean excludes(ListedContainer first, ListedContainer next) {
        return OutriderLabels.copies(first.container()).takesTurns()
                && !saysPool(next.container())
                && (first.runs()
                        || first.container().project().equals(next.container().project()))
                && !first.container().data().isSameAs(next.container().data());
    }

    private static boolean saysPool(Container container) {
        String header = ".customrequestheaders." + CopyPolicy.HEADER.toLowerCase(Locale.ROOT);
        return OutriderLabels.copies(container) == CopyPolicy.POOL
                || container.labels().entrySet().stream()
                        .anyMatch(
                                label -> label.getKey().toLowerCase(Locale.ROOT).endsWith(header)
                                        && CopyPolicy.of(label.getValue()).equals(Optional.of(CopyPolicy.POOL)));
    }

    private static int number(ListedContainer listed) {
        return Optional.ofNullable(listed.container().labels().get("com.docker.compose.container-number"))
                .filter(text -> text.matches("[0-9]{1,9}"))
                .map(Integer::parseInt)
                .orElse(1);
    }

    public Cause cause(NodeName self, Instant since) {
        return Cause.ofConfiguration(
                CauseKind.SECOND_COPY,
                second.name() + " " + self,
                "the container " + second.name() + " on " + self + " is denied traffic",
                first.name() + " has the same labels, and keeps its data in "
                        + first.container().data().description() + ", which " + second.name() + " does not share",
                "Remove the container that lacks the data, or give both the same volumes. If they keep nothing that"
                        + " matters there, label them outrider.copies=pool.",
                since);
    }
}
