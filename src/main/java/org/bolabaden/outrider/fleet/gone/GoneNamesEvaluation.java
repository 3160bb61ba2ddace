package org.bolabaden.outrider.fleet.gone;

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
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.config.registry.values.ServiceName;
import org.bolabaden.outrider.fleet.ownership.Claim;
import org.bolabaden.outrider.fleet.ownership.StoppedClaimRetention;
import org.bolabaden.outrider.health.drain.DrainTarget;
import org.bolabaden.outrider.support.names.ClaimedHost;

/**
 * Decides which names are gone, and which of them count as down. Pure.
 *
 * @param ledger the ledger, with the notes marked whose outage has ended
 * @param served the services that a running container serves
 * @param own the offers of this node, gone or not
 */
public record GoneNamesEvaluation(
        GoneNameLedger ledger, GoneNames names, Set<ServiceName> served, List<RoutedClaim> own) {

    private static final int LONGEST_NAME = 253;

    /**
     * What the routing has decided.
     *
     * @param offered the offers of all nodes
     * @param dead the dead nodes, each with the time at which it was last known to be alive
     * @param forbidden tells whether services.yaml or a node's name keeps a host from a node
     * @param taken the names of all services
     */
    public record Input(
            NodeName self,
            List<RoutedClaim> offered,
            Map<NodeName, Instant> dead,
            Set<NodeName> unanswered,
            BiPredicate<NodeName, String> forbidden,
            Set<ServiceName> taken,
            Set<DrainTarget> drained) {}

    private record Lost(NodeName node, MissingName missing) {}

    /**
     * Judges the missing names of the ledger, and the names of the dead nodes.
     *
     * @param before the names that were gone at the last decision
     */
    public static GoneNamesEvaluation of(Input fleet, GoneNameLedger ledger, GoneNames before, Instant now) {
        Map<String, RoutedClaim> offers = fleet.offered().stream()
                .collect(Collectors.toMap(
                        RoutedClaim::copy,
                        copy -> copy,
                        (one, other) -> one.claim().runs() ? one : other));
        Map<String, Lost> lost = lost(fleet, offers, ledger, now);
        Set<String> wereGone = before.all().stream().map(GoneName::copy).collect(Collectors.toSet());
        GoneNameLedger settled = ledger.settled(
                lost.keySet(), note -> note.node().equals(fleet.self()) || wereGone.contains(note.copy()), now);
        Set<String> covered = settled.covered();
        Map<String, ServiceName> ofTwins = new HashMap<>();
        fleet.offered()
                .forEach(copy -> copy.service()
                        .ifPresent(service -> ofTwins.putIfAbsent(copy.claim().id(), service)));
        List<RoutedClaim> serving = offers.values().stream()
                .filter(copy -> copy.claim().runs() && !copy.refused() && !lost.containsKey(copy.copy()))
                .toList();
        ServingContainers served = ServingContainers.of(serving);
        List<GoneName> all = lost.entrySet().stream()
                .map(one -> judged(
                        fleet,
                        one.getValue(),
                        Optional.ofNullable(offers.get(one.getKey())),
                        served,
                        ofTwins,
                        covered.contains(one.getKey())))
                .sorted(Comparator.comparing(GoneName::service).thenComparing(GoneName::copy))
                .toList();
        return new GoneNamesEvaluation(
                settled,
                new GoneNames(all, fleet.dead().keySet(), fleet.unanswered()),
                served.services(),
                fleet.offered().stream()
                        .filter(copy -> copy.claim().node().equals(fleet.self()))
                        .toList());
    }

    private static Map<String, Lost> lost(
            Input fleet, Map<String, RoutedClaim> offers, GoneNameLedger ledger, Instant now) {
        Map<String, Lost> lost = new HashMap<>();
        BiConsumer<NodeName, MissingName> add = (node, missing) -> {
            String copy = GoneName.copyOf(node, missing.name().id());
            if (!hasLapsed(
                    missing, Optional.ofNullable(offers.get(copy)), fleet.dead().containsKey(node), now)) {
                lost.put(copy, new Lost(node, missing));
            }
        };
        offers.values().stream()
                .map(RoutedClaim::claim)
                .forEach(claim -> untold(claim, fleet.dead()).ifPresent(missing -> add.accept(claim.node(), missing)));
        ledger.missing().forEach((node, names) -> names.forEach(missing -> add.accept(node, missing)));
        return lost;
    }

    /** A name of which Docker cannot tell ends with its service, even if its node is out of reach. */
    private static boolean hasLapsed(MissingName missing, Optional<RoutedClaim> offer, boolean dead, Instant now) {
        boolean inService = offer.filter(
                        copy -> copy.claim().runs() ? !dead : copy.claim().source() == Claim.Source.OUTRIDER)
                .isPresent();
        return missing.absence() == AbsenceReason.UNKNOWN
                && StoppedClaimRetention.isOver(missing.since(), now)
                && !inService;
    }

    /** Returns the absence of a name about which its node says nothing, because it is dead or runs an earlier release. */
    private static Optional<MissingName> untold(Claim offer, Map<NodeName, Instant> dead) {
        if (offer.gone().isPresent()) {
            return Optional.of(new MissingName(
                    StoredClaimKey.of(offer),
                    AbsenceReason.UNKNOWN,
                    offer.gone().get(),
                    "its container is gone, and its node reports no reason",
                    ""));
        }
        String why = offer.node() + " is dead: neither its Outrider nor its proxy answers";
        return Optional.ofNullable(dead.get(offer.node()))
                .map(alive -> new MissingName(StoredClaimKey.of(offer), AbsenceReason.NODE_DEAD, alive, why, ""));
    }

    private static GoneName judged(
            Input fleet,
            Lost lost,
            Optional<RoutedClaim> offer,
            ServingContainers served,
            Map<String, ServiceName> ofTwins,
            boolean forgotten) {
        StoredClaimKey name = lost.missing().name();
        Optional<ServiceName> own =
                offer.flatMap(RoutedClaim::service).or(() -> Optional.ofNullable(ofTwins.get(name.id())));
        boolean replaced = offer.filter(RoutedClaim::refused).isPresent()
                || (name.hasHost() && fleet.forbidden().test(lost.node(), name.host()))
                || served.replace(name, offer)
                || own.filter(served.services()::contains).isPresent();
        ServiceName service = own.orElseGet(() -> names(name, offer)
                .filter(free -> replaced || !fleet.taken().contains(free))
                .findFirst()
                .orElseGet(() -> named(name.host() + "_" + lost.node())));
        boolean drained = fleet.drained().stream().anyMatch(target -> switch (target) {
            case DrainTarget.OfNode _ -> target.equals(new DrainTarget.OfNode(lost.node()));
            case DrainTarget.OfService _ -> target.equals(new DrainTarget.OfService(service));
            case DrainTarget.OfBackend of -> of.backend().service().equals(service);
        });
        return new GoneName(lost.node(), lost.missing(), service, replaced, forgotten, drained);
    }

    /** Returns the names that the service of a copy would have, the preferred one first. */
    private static Stream<ServiceName> names(StoredClaimKey name, Optional<RoutedClaim> offer) {
        ServiceName host = named(name.host());
        return switch (name.kind()) {
            case PASSED -> name.sniName().serviceNames().stream();
            case OWN_LABEL -> Stream.of(host, named(name.host() + "-" + name.port()));
            case ROUTE -> {
                ServiceName withRouter = named(name.host() + "_"
                        + name.asker().replaceFirst("@[^@]*$", "").replaceAll("[^A-Za-z0-9.-]", "-"));
                yield offer.map(RoutedClaim::whole).orElse(true) ? Stream.of(host, withRouter) : Stream.of(withRouter);
            }
        };
    }

    private static ServiceName named(String text) {
        String name = new ClaimedHost(text).sample();
        return new ServiceName(name.substring(0, Math.min(name.length(), LONGEST_NAME)));
    }
}
