package org.bolabaden.outrider.features.fleet.gone;

import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.drain.DrainTarget;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughName;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.ownership.RouteClaim;
import org.bolabaden.outrider.features.fleet.ownership.StoppedContainerClaimRetention;
import org.bolabaden.outrider.support.names.ClaimedHost;

/**
 * Decides which names are gone, and which of them count as down. Pure.
 *
 * @param notes all notes, with those marked whose outage has ended
 * @param served the services that a running container serves
 * @param own the claims of this node, gone or not
 */
public record GoneServicesResult(
        GoneNotes notes, GoneServices goneServices, Set<ServiceName> served, List<RouteClaimOutcome> own) {

    private static final int MAX_NAME = 253;

    /**
     * What the routing has decided.
     *
     * @param claims the claims of all nodes
     * @param dead the dead nodes, each with the time at which it was last known to be alive
     * @param forbidden tells whether services.yaml or a node's name keeps a host from a node
     * @param withheld tells whether this node may not use a node's copy of a host
     * @param taken the names of all services
     */
    public record Input(
            NodeName self,
            List<RouteClaimOutcome> claims,
            Map<NodeName, Instant> dead,
            Set<NodeName> unanswered,
            BiPredicate<NodeName, String> forbidden,
            BiPredicate<NodeName, String> withheld,
            Set<ServiceName> taken,
            Set<DrainTarget> drained) {

        boolean withholds(NodeName node, RouteClaimKey key) {
            return key.hasHost() && withheld.test(node, key.host());
        }
    }

    private record Lost(NodeName node, GoneNote note) {}

    /**
     * Judges the gone names in the notes, and the names of the dead nodes.
     *
     * @param before the names that were gone at the last decision
     */
    public static GoneServicesResult of(Input input, GoneNotes notes, GoneServices before, Instant now) {
        Map<String, RouteClaimOutcome> outcomes = input.claims().stream()
                .collect(Collectors.toMap(
                        RouteClaimOutcome::copy,
                        copy -> copy,
                        (one, other) -> one.claim().runs() ? one : other));
        Map<String, Lost> lost = lost(input, outcomes, notes, now);
        Set<String> wereGone = before.all().stream().map(GoneService::copy).collect(Collectors.toSet());
        GoneNotes settled = notes.settled(
                lost.keySet(), note -> note.node().equals(input.self()) || wereGone.contains(note.copy()), now);
        Set<String> covered = settled.covered();
        Map<String, ServiceName> ofCopies = new HashMap<>();
        input.claims()
                .forEach(copy -> copy.service()
                        .ifPresent(service -> ofCopies.putIfAbsent(copy.claim().id(), service)));
        List<RouteClaimOutcome> serving = outcomes.values().stream()
                .filter(copy -> copy.claim().runs() && !copy.refused() && !lost.containsKey(copy.copy()))
                .toList();
        ServingContainers served = ServingContainers.of(serving);
        // A private copy replaces no copy that this node's clients had.
        ServingContainers usable = ServingContainers.of(serving.stream()
                .filter(copy -> !input.withholds(copy.claim().node(), copy.name()))
                .toList());
        List<GoneService> all = lost.entrySet().stream()
                .map(one -> judged(
                        input,
                        one.getValue(),
                        Optional.ofNullable(outcomes.get(one.getKey())),
                        input.withholds(
                                        one.getValue().node(),
                                        one.getValue().note().key())
                                ? served
                                : usable,
                        ofCopies,
                        covered.contains(one.getKey())))
                .sorted(Comparator.comparing(GoneService::service).thenComparing(GoneService::copy))
                .toList();
        return new GoneServicesResult(
                settled,
                new GoneServices(all, input.dead().keySet(), input.unanswered()),
                served.services(),
                input.claims().stream()
                        .filter(copy -> copy.claim().node().equals(input.self()))
                        .toList());
    }

    private static Map<String, Lost> lost(
            Input input, Map<String, RouteClaimOutcome> outcomes, GoneNotes notes, Instant now) {
        Map<String, Lost> lost = new HashMap<>();
        BiConsumer<NodeName, GoneNote> add = (node, note) -> {
            String copy = GoneService.copyOf(node, note.key().id());
            if (!hasLapsed(
                    note, Optional.ofNullable(outcomes.get(copy)), input.dead().containsKey(node), now)) {
                lost.put(copy, new Lost(node, note));
            }
        };
        outcomes.values().stream()
                .map(RouteClaimOutcome::claim)
                .forEach(claim -> unreported(claim, input.dead()).ifPresent(note -> add.accept(claim.node(), note)));
        notes.byNode().forEach((node, names) -> names.forEach(note -> add.accept(node, note)));
        return lost;
    }

    /** A name of which Docker cannot tell ends with its service, even if its node is out of reach. */
    private static boolean hasLapsed(GoneNote note, Optional<RouteClaimOutcome> outcome, boolean dead, Instant now) {
        boolean inService = outcome.filter(
                        copy -> copy.claim().runs() ? !dead : copy.claim().source() == RouteClaim.Source.OUTRIDER)
                .isPresent();
        return note.reason() == GoneReason.UNKNOWN
                && StoppedContainerClaimRetention.isOver(note.since(), now)
                && !inService;
    }

    /**
     * Returns the absence of a name about which its node says nothing, because it is dead or runs an earlier release.
     */
    private static Optional<GoneNote> unreported(RouteClaim claim, Map<NodeName, Instant> dead) {
        if (claim.gone().isPresent()) {
            return Optional.of(new GoneNote(
                    RouteClaimKey.of(claim),
                    GoneReason.UNKNOWN,
                    claim.gone().get(),
                    "its container is gone, and its node reports no reason"));
        }
        String why = claim.node() + " is dead: neither its Outrider nor its proxy answers";
        return Optional.ofNullable(dead.get(claim.node()))
                .map(alive -> new GoneNote(RouteClaimKey.of(claim), GoneReason.NODE_DEAD, alive, why));
    }

    private static GoneService judged(
            Input input,
            Lost lost,
            Optional<RouteClaimOutcome> outcome,
            ServingContainers served,
            Map<String, ServiceName> ofCopies,
            boolean forgotten) {
        RouteClaimKey key = lost.note().key();
        Optional<ServiceName> own =
                outcome.flatMap(RouteClaimOutcome::service).or(() -> Optional.ofNullable(ofCopies.get(key.id())));
        boolean replaced = outcome.filter(RouteClaimOutcome::refused).isPresent()
                || (key.hasHost() && input.forbidden().test(lost.node(), key.host()))
                || served.replace(key, outcome)
                || own.filter(served.services()::contains).isPresent();
        ServiceName service = own.orElseGet(() -> names(key, outcome)
                .filter(free -> replaced || !input.taken().contains(free))
                .findFirst()
                .orElseGet(() -> named(key.host() + "_" + lost.node())));
        boolean drained = input.drained().stream().anyMatch(target -> switch (target) {
            case DrainTarget.OfNode _ -> target.equals(new DrainTarget.OfNode(lost.node()));
            case DrainTarget.OfService _ -> target.equals(new DrainTarget.OfService(service));
            case DrainTarget.OfBackend of -> of.backend().service().equals(service);
        });
        return new GoneService(lost.node(), lost.note(), service, replaced, forgotten, drained);
    }

    /** Returns the names that the service of a copy would have, the preferred one first. */
    private static Stream<ServiceName> names(RouteClaimKey key, Optional<RouteClaimOutcome> outcome) {
        ServiceName host = named(key.host());
        return switch (key.kind()) {
            case PASSED -> key.passthroughName().serviceNames().stream();
            case OWN_LABEL -> Stream.of(host, named(key.host() + "-" + key.port()));
            case ROUTE -> {
                ServiceName withRouter = named(key.host() + "_" + NodeRoute.inServiceName(key.requester()));
                yield outcome.map(RouteClaimOutcome::whole).orElse(true)
                        ? Stream.of(host, withRouter)
                        : Stream.of(withRouter);
            }
        };
    }

    private static ServiceName named(String text) {
        String name = new ClaimedHost(text).sample();
        return new ServiceName(name.substring(0, Math.min(name.length(), MAX_NAME)));
    }

    /**
     * The containers that run and get clients, on all nodes. Pure.
     *
     * @param byPlace by their host, or by their port if they have no host
     * @param services the services that they serve
     */
    record ServingContainers(Map<String, List<RouteClaimOutcome>> byPlace, Set<ServiceName> services) {

        static ServingContainers of(List<RouteClaimOutcome> serving) {
            return new ServingContainers(
                    serving.stream().collect(Collectors.groupingBy(copy -> place(copy.name()))),
                    serving.stream().flatMap(copy -> copy.service().stream()).collect(Collectors.toSet()));
        }

        private static String place(RouteClaimKey key) {
            return key.hasHost() ? key.host() : "port " + key.port();
        }

        /**
         * Returns true if another container takes what the gone one has served.
         *
         * @param outcome the gone container's claim; empty if its node has dropped it
         */
        boolean replace(RouteClaimKey gone, Optional<RouteClaimOutcome> outcome) {
            return byPlace.getOrDefault(place(gone), List.of()).stream()
                    .anyMatch(other -> replaces(other, gone, outcome));
        }

        /** A container for the whole host does not replace one for a path, whose clients want another application. */
        private static boolean replaces(
                RouteClaimOutcome other, RouteClaimKey gone, Optional<RouteClaimOutcome> outcome) {
            if (gone.kind() == RouteClaimKey.Kind.ROUTE && other.name().kind() == RouteClaimKey.Kind.ROUTE) {
                return outcome.map(own -> own.claim().hasRuleOf(other.claim()) || (own.whole() && other.whole()))
                        .orElseGet(() -> other.whole() || other.name().equals(gone));
            }
            return port(gone) == port(other.name());
        }

        private static int port(RouteClaimKey key) {
            return key.port() == 0 ? PassthroughName.CLIENTS : key.port();
        }
    }
}
