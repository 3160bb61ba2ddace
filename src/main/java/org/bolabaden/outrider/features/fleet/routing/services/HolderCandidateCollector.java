package org.bolabaden.outrider.features.fleet.routing.services;

import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.docker.ContainerState;
import org.bolabaden.outrider.features.fleet.docker.ContainerStates;
import org.bolabaden.outrider.features.fleet.gone.GoneNote;
import org.bolabaden.outrider.features.fleet.gone.GoneNotes;
import org.bolabaden.outrider.features.fleet.gone.GoneReason;
import org.bolabaden.outrider.features.fleet.gone.RouteClaimKey;
import org.bolabaden.outrider.features.fleet.holders.ApplicationCopyId;
import org.bolabaden.outrider.features.fleet.holders.ApplicationId;
import org.bolabaden.outrider.features.fleet.holders.CandidateContainerStatus;
import org.bolabaden.outrider.features.fleet.holders.HolderCandidate;
import org.bolabaden.outrider.features.fleet.holders.HolderCandidates;
import org.bolabaden.outrider.features.fleet.holders.HolderStep;
import org.bolabaden.outrider.features.fleet.holders.StoredHolders;
import org.bolabaden.outrider.features.fleet.ownership.AbsentNodes;
import org.bolabaden.outrider.features.fleet.ownership.ClaimedPlace;
import org.bolabaden.outrider.features.fleet.ownership.HostNameOwnershipRules;
import org.bolabaden.outrider.features.fleet.ownership.RouteClaim;
import org.bolabaden.outrider.features.fleet.reports.FleetRouteClaims;
import org.bolabaden.outrider.features.fleet.traefik.model.LabelConfigParser;

/**
 * Lists the claims of all nodes as candidates for places. Pure.
 *
 * @param registry the registry of services.yaml
 * @param withTraefik the nodes whose Traefik's routes count
 * @param docker this node's containers; empty if Docker is not asked, or has not answered this process
 */
public record HolderCandidateCollector(
        NodeName self,
        Registry registry,
        FleetRouteClaims claims,
        Set<NodeName> withTraefik,
        AbsentNodes nodes,
        GoneNotes gone,
        Optional<ContainerStates> docker) {

    /** Returns the candidates for all ports, and for the hosts that have a holder or ask for one. */
    public HolderCandidates all(StoredHolders known, boolean dockerRead, boolean traefikRead) {
        List<RouteClaim> claiming = claiming().toList();
        Set<String> hosts = known.holders().keySet().stream()
                .map(ClaimedPlace::host)
                .collect(Collectors.toCollection(HashSet::new));
        claiming.stream()
                .filter(claim -> claim.copyPolicy().takesTurns())
                .forEach(claim -> hosts.add(claim.host().text()));
        HostNameOwnershipRules rules = new HostNameOwnershipRules(registry, nodes);
        Map<ClaimedPlace, List<CandidateContainerStatus>> notes =
                known.notes().stream().collect(Collectors.groupingBy(CandidateContainerStatus::place));
        Map<ClaimedPlace, List<HolderCandidate>> byPlace = HolderCandidates.grouped(
                claiming.stream()
                        .filter(claim -> !claim.hasHost()
                                || (hosts.contains(claim.host().text())
                                        && rules.whyNot(claim.host().text(), claim.node())
                                                .isEmpty()))
                        .flatMap(claim -> candidates(claim, notes.getOrDefault(claim.place(), List.of()))),
                known.holders().values());
        return new HolderCandidates(
                byPlace,
                byPlace.keySet().stream()
                        .filter(place -> !place.isPort())
                        .collect(Collectors.toMap(
                                place -> place,
                                place -> registry.discovery().of(place.host()).nodes())),
                dockerRead,
                traefikRead);
    }

    private Stream<RouteClaim> claiming() {
        return Stream.concat(
                claims.all().stream().filter(claim -> claim.isShared() && !isFormerAddress(claim)),
                withTraefik.stream()
                        .flatMap(node -> gone.of(node).stream()
                                .filter(note -> note.key().kind() == RouteClaimKey.Kind.PASSED)
                                .map(note -> claims.ofGone(node, note))));
    }

    private boolean isFormerAddress(RouteClaim claim) {
        return !claim.runs()
                && claim.source() == RouteClaim.Source.OUTRIDER
                && claims.all().stream()
                        .anyMatch(other -> other.runs()
                                && other.node().equals(claim.node())
                                && other.id().equals(claim.id()));
    }

    private Stream<HolderCandidate> candidates(RouteClaim claim, List<CandidateContainerStatus> notes) {
        return applications(claim, notes).map(application -> candidate(claim, application, notes));
    }

    /** Returns the claim's application once for each Compose project that runs it on that node. */
    private Stream<ApplicationId> applications(RouteClaim claim, List<CandidateContainerStatus> notes) {
        ClaimedPlace place = claim.place();
        ApplicationId application = ApplicationId.of(claim);
        if (place.isPort()) {
            return Stream.of(application);
        }
        NodeName node = nodes.present(claim.node());
        List<ApplicationId> running = docker.filter(_ -> node.equals(self))
                .map(states -> states.running(place, application))
                .orElseGet(() -> notes.stream()
                        .filter(note -> note.kind() == CandidateContainerStatus.Kind.RUNS
                                && note.id().node().equals(node))
                        .map(note -> note.id().application())
                        .filter(noted -> noted.name().equals(application.name()))
                        .toList());
        return running.isEmpty() ? Stream.of(application) : running.stream();
    }

    private HolderCandidate candidate(
            RouteClaim claim, ApplicationId application, List<CandidateContainerStatus> notes) {
        RouteClaimKey key = RouteClaimKey.of(claim);
        NodeName node = nodes.present(claim.node());
        Optional<GoneNote> note =
                gone.of(node).stream().filter(one -> one.key().equals(key)).findFirst();
        Optional<Instant> stopped = claim.gone().or(() -> note.map(GoneNote::since));
        Optional<Instant> ended =
                stopped.or(() -> Optional.ofNullable(nodes.dead().get(node)));
        Optional<ContainerStates> own = node.equals(self) ? docker : Optional.empty();
        ApplicationCopyId id = new ApplicationCopyId(node, application);

        boolean over = note.filter(one -> one.reason() == GoneReason.REMOVED).isPresent()
                || (own.isEmpty()
                        && notes.stream().anyMatch(one -> one.says(CandidateContainerStatus.Kind.REMOVED, id)))
                || (ended.isPresent() && gone.hasForgotten(node, key))
                || own.filter(states -> states.isOfOneOff(key.requester(), key.host()))
                        .isPresent();
        HolderCandidate.Presence idle = note.filter(GoneNote::hasNeverStarted).isPresent()
                ? HolderCandidate.Presence.CREATED
                : HolderCandidate.Presence.STOPPED;
        HolderCandidate.Presence presence = stopped.isPresent() ? idle : HolderCandidate.Presence.RUNS;
        return new HolderCandidate(
                claim,
                id,
                over ? HolderCandidate.Presence.ENDED : presence,
                own.flatMap(states -> states.of(claim.place(), application)).map(ContainerState::container),
                ended);
    }

    /**
     * Returns true if this node's container is known to be removed. Only Docker can tell that, so a router from a file
     * never is.
     */
    public boolean isRemoved(ClaimedPlace place, ApplicationCopyId id) {
        if (!place.isByOwnLabel() && !id.application().name().endsWith("@" + LabelConfigParser.PROVIDER)) {
            return false;
        }
        return !awaitsRestore(place)
                && docker.map(states -> states.isRemoved(place, id.application()))
                        .orElse(false);
    }

    /** Docker on the new host of a restored node has none of its containers, although no operator has removed them. */
    private boolean awaitsRestore(ClaimedPlace place) {
        return gone.of(self).stream()
                .filter(GoneNote::isNotRestored)
                .map(GoneNote::key)
                .anyMatch(key -> key.hasHost()
                        ? key.host().equals(place.host())
                        : ClaimedPlace.port(key.port()).equals(place));
    }

    /** Returns the ids of this node's stopped names that have to stay among its claims. */
    public Set<String> kept(HolderStep step) {
        Set<String> stopped = gone.waiting(self);
        return stopped.isEmpty()
                ? Set.of()
                : claiming()
                        .filter(claim -> claim.node().equals(self) && stopped.contains(claim.id()))
                        .filter(claim ->
                                step.remembers(claim.place(), new ApplicationCopyId(self, ApplicationId.of(claim))))
                        .map(RouteClaim::id)
                        .collect(Collectors.toSet());
    }
}
