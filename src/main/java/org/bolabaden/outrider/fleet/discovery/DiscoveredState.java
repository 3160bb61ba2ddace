package org.bolabaden.outrider.fleet.discovery;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.Backend;
import org.bolabaden.outrider.config.registry.BackendId;
import org.bolabaden.outrider.config.registry.Configuration;
import org.bolabaden.outrider.config.registry.NodeName;
import org.bolabaden.outrider.config.registry.ServiceName;

/**
 * The running configuration, and the inputs from which discovery made it. Immutable and pure.
 *
 * @param files the configuration in the user's files
 * @param known discovery's knowledge of the nodes at that time
 * @param shared the services that were made from both
 */
record DiscoveredState(Configuration files, SharedServices.Known known, SharedServices shared, Configuration running) {

    /**
     * Merges the user's configuration with the discovered routes.
     *
     * @param before the previous state, whose running configuration is reused if it is equal
     */
    static DiscoveredState of(
            Configuration files, SharedServices.Known known, Optional<DiscoveredState> before, Instant now) {
        SharedServices shared = SharedServices.of(files.settings(), files.registry(), known, now);
        Configuration running = shared.registry().equals(files.registry())
                ? files
                : before.filter(last -> last.files().equals(files))
                        .map(DiscoveredState::running)
                        .filter(last -> last.registry().equals(shared.registry()))
                        .orElseGet(() -> new Configuration(
                                files.settings(), shared.registry(), before.isEmpty() ? files.at() : now));
        return new DiscoveredState(files, known, shared, running);
    }

    /**
     * Returns true if merging these inputs would give this same state. Always false while a removed route is still
     * remembered, because that route expires without any change of the inputs.
     */
    boolean isOf(Configuration otherFiles, SharedServices.Known otherKnown) {
        return files.equals(otherFiles)
                && known.equals(otherKnown)
                && shared.routes().stream().noneMatch(SharedRoute::isGone);
    }

    NodeName self() {
        return files.registry().nameOf(files.settings().node());
    }

    HopChoices choices() {
        return HopChoices.of(files.settings(), files.registry(), known.offers(), known.hops());
    }

    List<NodeHop> hops() {
        HopChoices choices = choices();
        return choices.doors().map(choices::to).toList();
    }

    /** Returns the backends of known routes whose owners have changed. Their next regular check may be far off. */
    Stream<BackendId> movedSince(DiscoveredState before) {
        Map<ServiceName, SharedRoute> earlier =
                before.shared.routes().stream().collect(Collectors.toMap(SharedRoute::name, route -> route));
        return shared.routes().stream()
                .filter(route ->
                        !earlier.getOrDefault(route.name(), route).owners().equals(route.owners()))
                .flatMap(route -> before.running.registry().service(route.name()).stream())
                .flatMap(service -> service.backends().stream())
                .map(Backend::id);
    }

    /**
     * Builds discovery's status for the operator.
     *
     * @param home the routers of this node that no hop can share
     * @param fault why this node's Traefik cannot be read now
     * @param edge the advice on the settings of this node's Traefik; empty if it was never read
     * @param faults further lines of advice
     */
    DiscoveryStatus status(
            List<LocalOnlyRouter> home, Optional<String> fault, Optional<EdgeAdvice> edge, List<String> faults) {
        HopChoices choices = choices();
        HopAdvice hops = new HopAdvice(choices);
        Map<NodeName, Integer> offered = new TreeMap<>();
        choices.offers()
                .forEach((node, said) -> offered.put(node, (int) said.routes().stream()
                        .filter(route -> route.gone().isEmpty())
                        .count()));
        List<String> refused = choices.nodes().peers().isEmpty()
                ? List.of()
                : new PeerEdges(files.settings(), files.registry(), known.hops().resolved()).refusals(known.offers());
        return new DiscoveryStatus(
                true,
                Stream.of(
                                home.stream(),
                                hops.atHome(),
                                new RefusedClaims(self(), shared.routes(), shared.refused())
                                        .atHome(choices.own()
                                                .map(NodeOffers::routes)
                                                .orElse(List.of())))
                        .flatMap(some -> some)
                        .toList(),
                fault,
                offered,
                Stream.of(
                                edge.map(own -> own.lines(
                                                choices, files.registry().discovery()))
                                        .orElse(List.of()),
                                refused,
                                faults)
                        .flatMap(List::stream)
                        .toList(),
                hops(),
                shared.unserved(),
                hops.excused().toList(),
                refused);
    }
}
