package org.bolabaden.outrider.discovery;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.registry.Backend;
import org.bolabaden.outrider.registry.BackendId;
import org.bolabaden.outrider.registry.Configuration;
import org.bolabaden.outrider.registry.NodeName;
import org.bolabaden.outrider.registry.ServiceName;

/**
 * The configuration that runs, and what it was made of. Immutable and pure.
 *
 * @param files what the user's files say
 * @param known what discovery knew
 * @param shared what came of both
 */
record DiscoveredState(Configuration files, SharedServices.Known known, SharedServices shared, Configuration running) {

    /**
     * Makes it.
     *
     * @param before the last one, whose running configuration is kept where it is the same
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

    /** Whether it would come out the same of these. Only a route that is gone changes by time alone: it is forgotten. */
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

    /** The backends of known routes whose owners are others than before. Their next regular check may be far off. */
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
     * What an operator may see of it.
     *
     * @param home the routers of this node that no hop can share
     * @param fault why this node's Traefik is not read now
     * @param edge what this node's Traefik is set to; empty: it was never read
     * @param faults further lines of advice
     */
    DiscoveryStatus status(List<AtHome> home, Optional<String> fault, Optional<EdgeAdvice> edge, List<String> faults) {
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
