package org.bolabaden.outrider.fleet.routing.services;

import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.docker.ContainerState;
import org.bolabaden.outrider.fleet.docker.ContainerStates;
import org.bolabaden.outrider.fleet.election.ApplicationCopyId;
import org.bolabaden.outrider.fleet.election.ApplicationId;
import org.bolabaden.outrider.fleet.election.CandidateContainerStatus;
import org.bolabaden.outrider.fleet.election.ElectionCandidate;
import org.bolabaden.outrider.fleet.election.ElectionCandidates;
import org.bolabaden.outrider.fleet.election.RouteHolderElection;
import org.bolabaden.outrider.fleet.election.StoredRouteHolders;
import org.bolabaden.outrider.fleet.missing.FleetMissingServiceNotices;
import org.bolabaden.outrider.fleet.missing.MissingServiceNotice;
import org.bolabaden.outrider.fleet.missing.MissingServiceReason;
import org.bolabaden.outrider.fleet.missing.StoredRouteClaimKey;
import org.bolabaden.outrider.fleet.ownership.DeadAndRenamedNodes;
import org.bolabaden.outrider.fleet.ownership.HostNameOwnershipRules;
import org.bolabaden.outrider.fleet.ownership.HostOrPortClaim;
import org.bolabaden.outrider.fleet.ownership.PortOrHostName;
import org.bolabaden.outrider.fleet.routing.reports.FleetRouteClaims;
import org.bolabaden.outrider.fleet.traefik.model.LabelConfigParser;

/**
 * Lists the claims of all nodes as contenders for places. Pure.
 *
 * @param files the registry of services.yaml
 * @param withTraefik the nodes whose Traefik's offers count
 * @param docker this node's containers; empty if Docker is not asked, or has not answered this process
 */
public record ElectionCandidateCollector(
        NodeName self,
        Registry files,
        FleetRouteClaims claims,
        Set<NodeName> withTraefik,
        DeadAndRenamedNodes nodes,
        FleetMissingServiceNotices gone,
        Optional<ContainerStates> docker) {

    /** Returns the contenders for all ports, and for the hosts that have a holder or ask for one. */
    public ElectionCandidates all(StoredRouteHolders known, boolean dockerRead, boolean traefikRead) {
        List<HostOrPortClaim> asking = asking().toList();
        Set<String> hosts = known.holders().keySet().stream()
                .map(PortOrHostName::host)
                .collect(Collectors.toCollection(HashSet::new));
        asking.stream()
                .filter(claim -> claim.copies().takesTurns())
                .forEach(claim -> hosts.add(claim.host().text()));
        HostNameOwnershipRules rules = new HostNameOwnershipRules(files, nodes);
        Map<PortOrHostName, List<ElectionCandidate>> byPlace = ElectionCandidates.grouped(
                asking.stream()
                        .filter(claim -> !claim.hasHost()
                                || (hosts.contains(claim.host().text())
                                        && rules.whyNot(claim.host().text(), claim.node())
                                                .isEmpty()))
                        .flatMap(claim ->
                                applications(claim, known.notes()).map(application -> contender(claim, application))),
                known.holders().values());
        return new ElectionCandidates(
                byPlace,
                byPlace.keySet().stream()
                        .filter(place -> !place.isPort())
                        .collect(Collectors.toMap(
                                place -> place,
                                place -> files.discovery().of(place.host()).nodes())),
                dockerRead,
                traefikRead);
    }

    private Stream<HostOrPortClaim> asking() {
        return Stream.concat(
                claims.all().stream().filter(claim -> claim.isShared() && !isFormerAddress(claim)),
                withTraefik.stream()
                        .flatMap(node -> gone.of(node).stream()
                                .filter(missing -> missing.name().kind() == StoredRouteClaimKey.Kind.PASSED)
                                .map(missing -> claims.ofMissing(node, missing))));
    }

    private boolean isFormerAddress(HostOrPortClaim claim) {
        return !claim.runs()
                && claim.source() == HostOrPortClaim.Source.OUTRIDER
                && claims.all().stream()
                        .anyMatch(other -> other.runs()
                                && other.node().equals(claim.node())
                                && other.id().equals(claim.id()));
    }

    /** Returns the claim's application once for each Compose project that runs it on that node. */
    private Stream<ApplicationId> applications(HostOrPortClaim claim, List<CandidateContainerStatus> notes) {
        PortOrHostName place = claim.place();
        ApplicationId application = ApplicationId.of(claim);
        if (place.isPort()) {
            return Stream.of(application);
        }
        NodeName node = nodes.present(claim.node());
        List<ApplicationId> running = docker.filter(_ -> node.equals(self))
                .map(states -> states.running(place, application))
                .orElseGet(() -> notes.stream()
                        .filter(note -> note.kind() == CandidateContainerStatus.Kind.RUNS
                                && note.place().equals(place)
                                && note.id().node().equals(node))
                        .map(note -> note.id().application())
                        .filter(told -> told.name().equals(application.name()))
                        .toList());
        return running.isEmpty() ? Stream.of(application) : running.stream();
    }

    private ElectionCandidate contender(HostOrPortClaim claim, ApplicationId application) {
        StoredRouteClaimKey name = StoredRouteClaimKey.of(claim);
        NodeName node = nodes.present(claim.node());
        Optional<MissingServiceNotice> missing =
                gone.of(node).stream().filter(one -> one.name().equals(name)).findFirst();
        Optional<Instant> stopped = claim.gone().or(() -> missing.map(MissingServiceNotice::since));
        Optional<Instant> ended =
                stopped.or(() -> Optional.ofNullable(nodes.dead().get(node)));
        Optional<ContainerStates> own = node.equals(self) ? docker : Optional.empty();
        boolean over = missing.filter(one -> one.absence() == MissingServiceReason.REMOVED)
                        .isPresent()
                || (ended.isPresent() && gone.hasForgotten(node, name))
                || own.filter(states -> states.isOfOneOff(name.asker(), name.host()))
                        .isPresent();
        ElectionCandidate.Presence idle =
                missing.filter(MissingServiceNotice::hasNeverStarted).isPresent()
                        ? ElectionCandidate.Presence.CREATED
                        : ElectionCandidate.Presence.STOPPED;
        ElectionCandidate.Presence presence = stopped.isPresent() ? idle : ElectionCandidate.Presence.RUNS;
        return new ElectionCandidate(
                claim,
                new ApplicationCopyId(node, application),
                over ? ElectionCandidate.Presence.ENDED : presence,
                own.flatMap(states -> states.of(claim.place(), application)).map(ContainerState::container),
                ended);
    }

    /** Returns true if this node's container is known to be removed. Only Docker can tell that, so a router from a file never is. */
    public boolean isRemoved(PortOrHostName place, ApplicationCopyId id) {
        if (!place.isByOwnLabel() && !id.application().name().endsWith("@" + LabelConfigParser.PROVIDER)) {
            return false;
        }
        return !awaitsRestore(place)
                && docker.map(states -> states.isRemoved(place, id.application()))
                        .orElse(false);
    }

    /** Docker on the new host of a restored node has none of its containers, although no operator has removed them. */
    private boolean awaitsRestore(PortOrHostName place) {
        return gone.of(self).stream()
                .filter(MissingServiceNotice::isNotRestored)
                .map(MissingServiceNotice::name)
                .anyMatch(name -> name.hasHost()
                        ? name.host().equals(place.host())
                        : PortOrHostName.port(name.port()).equals(place));
    }

    /** Returns the ids of this node's stopped names that have to stay among its offers. */
    public Set<String> kept(RouteHolderElection decision) {
        Set<String> stopped = gone.waiting(self);
        return stopped.isEmpty()
                ? Set.of()
                : asking().filter(claim -> claim.node().equals(self) && stopped.contains(claim.id()))
                        .filter(claim ->
                                decision.remembers(claim.place(), new ApplicationCopyId(self, ApplicationId.of(claim))))
                        .map(HostOrPortClaim::id)
                        .collect(Collectors.toSet());
    }
}
