package org.bolabaden.outrider.fleet.routing;

import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.Copies;
import org.bolabaden.outrider.config.registry.NodeName;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.fleet.discovery.offers.NodeOffers;
import org.bolabaden.outrider.fleet.discovery.passthrough.NameClaim;
import org.bolabaden.outrider.fleet.discovery.passthrough.PassedOffers;
import org.bolabaden.outrider.fleet.discovery.passthrough.StoppedName;
import org.bolabaden.outrider.fleet.docker.ContainerState;
import org.bolabaden.outrider.fleet.docker.ContainerStates;
import org.bolabaden.outrider.fleet.docker.PublishedService;
import org.bolabaden.outrider.fleet.gone.Absence;
import org.bolabaden.outrider.fleet.gone.GoneLedger;
import org.bolabaden.outrider.fleet.gone.MissingName;
import org.bolabaden.outrider.fleet.gone.OfferedName;
import org.bolabaden.outrider.fleet.holder.ApplicationId;
import org.bolabaden.outrider.fleet.holder.Contender;
import org.bolabaden.outrider.fleet.holder.Contenders;
import org.bolabaden.outrider.fleet.holder.CopyId;
import org.bolabaden.outrider.fleet.holder.CopyNote;
import org.bolabaden.outrider.fleet.holder.HolderDecision;
import org.bolabaden.outrider.fleet.holder.HolderLedger;
import org.bolabaden.outrider.fleet.holder.Place;
import org.bolabaden.outrider.fleet.ownership.NameOwners;
import org.bolabaden.outrider.fleet.ownership.NodeStates;
import org.bolabaden.outrider.fleet.traefik.model.LabelAdapter;

/**
 * Lists the offers of all nodes as contenders for places, for every kind of label. Pure.
 *
 * @param files the registry of services.yaml
 * @param docker this node's containers; empty if Docker is not asked, or has not answered this process
 */
record FleetContenders(
        NodeName self,
        Registry files,
        Map<NodeName, NodeOffers> routes,
        Map<NodeName, List<PublishedService>> containers,
        NodeStates nodes,
        GoneLedger gone,
        Optional<ContainerStates> docker) {

    /** One offer, before its node's ledger has said what became of it. */
    private record Offer(
            NodeName node,
            OfferedName name,
            Place place,
            ApplicationId application,
            Copies copies,
            Instant since,
            Optional<Instant> gone) {}

    /** Returns the contenders for all ports, and for the hosts that have a holder or ask for one. */
    Contenders all(HolderLedger known, boolean dockerRead, boolean traefikRead) {
        List<Offer> offers = offers().toList();
        Set<String> hosts =
                known.holders().keySet().stream().map(Place::host).collect(Collectors.toCollection(HashSet::new));
        offers.stream()
                .filter(offer -> offer.copies().takesTurns())
                .forEach(offer -> hosts.add(offer.place().host()));
        NameOwners rules = new NameOwners(files, nodes);
        Map<Place, List<Contender>> byPlace = Contenders.grouped(
                offers.stream()
                        .filter(offer -> offer.place().isPort()
                                || (hosts.contains(offer.place().host())
                                        && rules.whyNot(offer.place().host(), offer.node())
                                                .isEmpty()))
                        .flatMap(offer ->
                                applications(offer, known.notes()).map(application -> contender(offer, application))),
                known.holders().values());
        return new Contenders(
                byPlace,
                byPlace.keySet().stream()
                        .filter(place -> !place.isPort())
                        .collect(Collectors.toMap(
                                place -> place,
                                place -> files.discovery().of(place.host()).nodes())),
                dockerRead,
                traefikRead);
    }

    private Stream<Offer> offers() {
        return Stream.concat(
                containers.entrySet().stream()
                        .flatMap(node -> node.getValue().stream()
                                .filter(one -> !isFormerAddress(one, node.getValue()))
                                .map(one -> new Offer(
                                        node.getKey(),
                                        OfferedName.of(one),
                                        one.place(),
                                        one.application(),
                                        one.copies(),
                                        one.since(),
                                        one.gone()))),
                routes.entrySet().stream()
                        .flatMap(node -> Stream.concat(
                                node.getValue().routes().stream()
                                        .map(route -> new Offer(
                                                node.getKey(),
                                                OfferedName.of(route),
                                                Place.route(route.host().text(), route.rule()),
                                                ApplicationId.of(route.router()),
                                                route.copies(),
                                                route.since(),
                                                route.gone())),
                                passed(node.getKey(), node.getValue().passed()))));
    }

    private static boolean isFormerAddress(PublishedService offer, List<PublishedService> ofNode) {
        return offer.gone().isPresent()
                && ofNode.stream()
                        .anyMatch(other -> other.gone().isEmpty() && other.key().equals(offer.key()));
    }

    /** A passed name leaves the offers when its router goes, and only the ledger has it then. */
    private Stream<Offer> passed(NodeName node, PassedOffers offers) {
        return Stream.concat(
                offers.claims().stream()
                        .filter(NameClaim::isShared)
                        .map(claim ->
                                passed(node, OfferedName.of(claim), claim.copies(), claim.since(), Optional.empty())),
                gone.of(node).stream()
                        .filter(missing -> missing.name().kind() == OfferedName.Kind.PASSED)
                        .map(missing -> passed(
                                node,
                                missing.name(),
                                Copies.UNSAID,
                                offers.stopped().stream()
                                        .filter(one -> one.name()
                                                .toString()
                                                .equals(missing.name().id()))
                                        .map(StoppedName::since)
                                        .findFirst()
                                        .orElse(missing.since()),
                                Optional.of(missing.since()))));
    }

    private static Offer passed(NodeName node, OfferedName name, Copies copies, Instant since, Optional<Instant> gone) {
        return new Offer(
                node,
                name,
                Place.passed(name.host(), name.port()),
                ApplicationId.of(name.asker()),
                copies,
                since,
                gone);
    }

    /** Returns the offer's application once for each Compose project that runs it on that node. */
    private Stream<ApplicationId> applications(Offer offer, List<CopyNote> notes) {
        if (offer.place().isPort()) {
            return Stream.of(offer.application());
        }
        NodeName node = nodes.present(offer.node());
        List<ApplicationId> running = docker.filter(_ -> node.equals(self))
                .map(states -> states.running(offer.place(), offer.application()))
                .orElseGet(() -> notes.stream()
                        .filter(note -> note.kind() == CopyNote.Kind.RUNS
                                && note.place().equals(offer.place())
                                && note.id().node().equals(node))
                        .map(note -> note.id().application())
                        .filter(told -> told.name().equals(offer.application().name()))
                        .toList());
        return running.isEmpty() ? Stream.of(offer.application()) : running.stream();
    }

    private Contender contender(Offer offer, ApplicationId application) {
        NodeName node = nodes.present(offer.node());
        Optional<MissingName> missing = gone.of(node).stream()
                .filter(one -> one.name().equals(offer.name()))
                .findFirst();
        Optional<Instant> stopped = offer.gone().or(() -> missing.map(MissingName::since));
        Optional<Instant> ended =
                stopped.or(() -> Optional.ofNullable(nodes.dead().get(node)));
        Optional<ContainerStates> own = node.equals(self) ? docker : Optional.empty();
        boolean over = missing.filter(one -> one.absence() == Absence.REMOVED).isPresent()
                || (ended.isPresent() && gone.hasForgotten(node, offer.name()))
                || own.filter(states -> states.isOfOneOff(
                                offer.name().asker(), offer.name().host()))
                        .isPresent();
        Contender.Presence presence = stopped.isPresent() ? Contender.Presence.STOPPED : Contender.Presence.RUNS;
        return new Contender(
                offer.place(),
                new CopyId(node, application),
                offer.copies(),
                over ? Contender.Presence.ENDED : presence,
                own.flatMap(states -> states.of(offer.place(), application)).map(ContainerState::container),
                offer.since(),
                ended);
    }

    /** Returns true if this node's container is known to be removed. Only Docker can tell that, so a router from a file never is. */
    boolean isRemoved(Place place, CopyId id) {
        if (!place.isByOwnLabel() && !id.application().name().endsWith("@" + LabelAdapter.PROVIDER)) {
            return false;
        }
        return !awaitsRestore(place)
                && docker.map(states -> states.isRemoved(place, id.application()))
                        .orElse(false);
    }

    /** Docker on the new host of a restored node has none of its containers, although no operator has removed them. */
    private boolean awaitsRestore(Place place) {
        return gone.of(self).stream()
                .filter(MissingName::isNotRestored)
                .map(MissingName::name)
                .anyMatch(name -> name.hasHost()
                        ? name.host().equals(place.host())
                        : Place.port(name.port()).equals(place));
    }

    /** Returns the ids of this node's stopped names that have to stay among its offers. */
    Set<String> kept(HolderDecision decision) {
        Set<String> stopped = gone.waiting(self);
        return stopped.isEmpty()
                ? Set.of()
                : offers().filter(offer -> offer.node().equals(self)
                                && stopped.contains(offer.name().id()))
                        .filter(offer -> decision.remembers(offer.place(), new CopyId(self, offer.application())))
                        .map(offer -> offer.name().id())
                        .collect(Collectors.toSet());
    }
}
