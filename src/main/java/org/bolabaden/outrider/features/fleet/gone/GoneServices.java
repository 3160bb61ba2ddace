package org.bolabaden.outrider.features.fleet.gone;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;

/**
 * The names that containers have served, and that their nodes do not serve now. Immutable and pure.
 *
 * @param all sorted by service and node
 * @param dead the dead nodes
 * @param unanswered the nodes whose Outrider has not answered the last request, which shows seconds before a death does
 */
public record GoneServices(List<GoneService> all, Set<NodeName> dead, Set<NodeName> unanswered) {

    /** The state in which nothing is gone. */
    public static final GoneServices NONE = new GoneServices(List.of(), Set.of(), Set.of());

    public GoneServices {
        all = List.copyOf(all);
        dead = Set.copyOf(dead);
        unanswered = Set.copyOf(unanswered);
    }

    /** Returns why the node's container of that host or service is gone, in Docker's words; empty if it is not gone. */
    public Optional<String> why(NodeName node, String hostOrService) {
        return all.stream()
                .filter(gone -> gone.node().equals(node) && gone.isCalled(hostOrService))
                .map(gone -> gone.note().why())
                .findFirst();
    }

    /** Returns the copies of each service that is down. */
    public Map<ServiceName, List<GoneService>> down() {
        return all.stream()
                .filter(GoneService::isDown)
                .collect(Collectors.groupingBy(GoneService::service, TreeMap::new, Collectors.toList()));
    }

    /**
     * Returns a copy of each service that was removed or forgotten. The proxies may still have such a service, to keep
     * its name from rivals, but it is neither shown nor reported.
     */
    public Map<ServiceName, GoneService> ended() {
        Map<ServiceName, GoneService> ended = new HashMap<>();
        all.stream().filter(gone -> !gone.replaced()).forEach(gone -> ended.putIfAbsent(gone.service(), gone));
        ended.keySet().removeAll(down().keySet());
        return ended;
    }

    /** Returns the copies that {@code outrider forget} ends for this host or service. */
    public List<GoneService> toForget(String name) {
        List<GoneService> called = all.stream()
                .filter(gone -> (gone.isFault() || gone.hasVanished()) && gone.isCalled(name))
                .toList();
        List<GoneService> ofService = called.stream()
                .filter(gone -> gone.service().value().equalsIgnoreCase(name))
                .toList();
        return ofService.isEmpty() ? called : ofService;
    }

    /** Returns the {@link RouteClaimKey#id} of each name of the node that is down, and so keeps its claim. */
    public Set<String> down(NodeName node) {
        return ids(
                node,
                all.stream()
                        .filter(gone -> gone.isDown() && gone.note().reason().keepsClaim()));
    }

    /** Returns the {@link RouteClaimKey#id} of each name of the node that an operator has to fix or to forget. */
    public Set<String> faults(NodeName node) {
        return ids(node, all.stream().filter(GoneService::isFault));
    }

    private static Set<String> ids(NodeName node, Stream<GoneService> names) {
        return names.filter(gone -> gone.node().equals(node))
                .map(gone -> gone.name().id())
                .collect(Collectors.toSet());
    }

    /** Returns the services of which a container has crashed, and does not run now. */
    public Set<String> crashed() {
        return all.stream()
                .filter(gone -> gone.isFault() && gone.note().reason() == GoneReason.CRASHED)
                .map(gone -> gone.service().value())
                .collect(Collectors.toSet());
    }

    /** Returns the causes for stopped containers. A dead node has a cause of its own. */
    public Stream<Cause> causes() {
        Map<ServiceName, List<GoneService>> lost = new TreeMap<>(down());
        all.stream().filter(GoneService::hasVanished).forEach(gone -> lost.putIfAbsent(gone.service(), List.of(gone)));
        return Stream.concat(
                lost.values().stream().flatMap(copies -> outage(copies).stream()),
                all.stream()
                        .filter(gone -> gone.replaced() && gone.isFault() && !gone.drained())
                        .map(gone -> Cause.ofService(
                                        CauseKind.CRASHED,
                                        gone.service().value(),
                                        "a copy of " + gone.service() + " on " + gone.node() + " has failed",
                                        gone.sentence(),
                                        remedy(gone))
                                .marked(Set.of(Cause.Mark.OWNERS_REMEDY)))
                        .collect(Collectors.toMap(Cause::key, cause -> cause, (first, _) -> first, TreeMap::new))
                        .values()
                        .stream());
    }

    private static Optional<Cause> outage(List<GoneService> copies) {
        return copies.stream()
                .filter(gone -> gone.note().reason() != GoneReason.NODE_DEAD && !gone.drained())
                .filter(gone -> gone.note().reason() != GoneReason.STOPPING)
                .findFirst()
                .map(first -> Cause.ofOutage(
                                CauseKind.GONE,
                                first.service().value(),
                                first.service() + " is down",
                                copies.stream()
                                        .map(GoneService::sentence)
                                        .distinct()
                                        .collect(Collectors.joining("; ")),
                                remedy(first),
                                List.of(first.service().value()))
                        .marked(Set.of(Cause.Mark.OWNERS_REMEDY)));
    }

    private static String remedy(GoneService gone) {
        String container = gone.note().container();
        String forget = "'outrider forget " + gone.service() + "'";
        if (gone.note().isStarting()) {
            return "On " + gone.node() + ", read 'docker logs " + container + "' for its startup progress.";
        }
        if (container.isEmpty()) {
            return "Start its container on " + gone.node() + " again. If it is gone on purpose: " + forget
                    + (gone.note().reason().keepsClaim()
                            ? "."
                            : ", or wait until Outrider forgets it after ten" + " minutes.");
        }
        String next = gone.note().reason() == GoneReason.WITHOUT_ROUTER
                ? "'docker inspect " + container + "' and Traefik's log"
                : "'docker logs " + container + "', then 'docker start " + container + "'";
        return "On " + gone.node() + ", read " + next + ". If it is gone on purpose: 'docker rm " + container + "', or "
                + forget + " on any node.";
    }
}
