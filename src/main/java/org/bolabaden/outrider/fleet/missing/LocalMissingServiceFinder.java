package org.bolabaden.outrider.fleet.missing;

import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.fleet.docker.ContainerState;
import org.bolabaden.outrider.fleet.docker.ContainerStates;
import org.bolabaden.outrider.fleet.ownership.StoppedContainerClaimRetention;

/**
 * Finds out from Docker why this node has lost names. Pure.
 *
 * @param lacking the names that the node's offers still have although their router or container is gone, each with the time since when;
 *     also the passed names that have just gone
 * @param present the {@link StoredRouteClaimKey#id} of each name that the node has now
 * @param docker empty if Docker is not asked, or has not answered this process
 * @param asksDocker whether {@code discovery.docker} is set
 * @param awaited the ids of the names that are down and not forgotten, and so do not end by time
 */
public record LocalMissingServiceFinder(
        Map<StoredRouteClaimKey, Instant> lacking,
        Set<String> present,
        Optional<ContainerStates> docker,
        boolean asksDocker,
        Set<String> awaited) {

    /** Returns the names that are missing now, given those of the last decision. */
    public List<MissingServiceNotice> after(List<MissingServiceNotice> before, Instant now) {
        Set<String> offered =
                lacking.keySet().stream().map(StoredRouteClaimKey::id).collect(Collectors.toSet());
        Map<String, MissingServiceNotice> all = new HashMap<>();
        lacking.forEach((name, since) -> all.put(name.id(), unknown(name, since)));
        before.forEach(known -> all.put(known.name().id(), known));
        return all.values().stream()
                .map(one -> judged(one, now))
                .filter(one ->
                        one.isNotRestored() || !present.contains(one.name().id()))
                .filter(one -> offered.contains(one.name().id())
                        || (outlastsItsOffer(one)
                                && (isAwaited(one) || !StoppedContainerClaimRetention.isOver(one.since(), now))))
                .sorted(Comparator.comparing(one -> one.name().id()))
                .toList();
    }

    /** Another name is missing only while it is among the offers. It may have left them because it now stays at home. */
    private static boolean outlastsItsOffer(MissingServiceNotice one) {
        return one.name().kind() == StoredRouteClaimKey.Kind.PASSED
                || one.isNotRestored()
                || one.isPruned()
                || one.absence() == MissingServiceReason.CRASHED
                || one.absence().isOnPurpose();
    }

    private boolean isAwaited(MissingServiceNotice one) {
        return one.absence().keepsClaim() && awaited.contains(one.name().id());
    }

    private MissingServiceNotice judged(MissingServiceNotice known, Instant now) {
        StoredRouteClaimKey name = known.name();

        if (!asksDocker || !name.isOfDocker()) {
            return unknown(name, known.since());
        }
        if (docker.isEmpty()) {
            return known;
        }
        ContainerStates states = docker.get().withRemovedCrashes();
        Optional<ContainerState> state = name.kind() == StoredRouteClaimKey.Kind.OWN_LABEL
                ? states.ofRequest(name.asker())
                : states.ofRouter(name.asker(), name.host());
        if (state.isEmpty() && (known.isNotRestored() || known.isRemovedCrash() || known.isPruned())) {
            return known;
        }
        // The removal of a container that has long been stopped is told for ten minutes too, so that every node hears
        // of it.
        Instant removed = known.absence().keepsClaim() ? now : known.since();
        return state.map(found -> ofContainer(name, known.since(), found))
                .orElseGet(() -> MissingServiceNotice.removed(
                        name, removed, states.news().vanishedContainer(name.asker(), name.host())));
    }

    private static MissingServiceNotice ofContainer(StoredRouteClaimKey name, Instant since, ContainerState state) {
        boolean label = name.kind() == StoredRouteClaimKey.Kind.OWN_LABEL;
        MissingServiceReason absence =
                switch (state.kind()) {
                    case RUNS, UNREADY -> label ? MissingServiceReason.STOPPING : MissingServiceReason.WITHOUT_ROUTER;
                    case CRASHED -> MissingServiceReason.CRASHED;
                    case SLEEPS -> MissingServiceReason.SLEEPS;
                    case STOPPED -> MissingServiceReason.STOPPED;
                };
        String rest =
                state.kind() == ContainerState.Kind.RUNS && !label ? ", but Traefik has no router " + name.asker() : "";
        return new MissingServiceNotice(name, absence, since, state.words() + rest, state.container());
    }

    private MissingServiceNotice unknown(StoredRouteClaimKey name, Instant since) {
        String what = name.kind() == StoredRouteClaimKey.Kind.OWN_LABEL
                ? "its container no longer runs"
                : "Traefik no longer has the router " + name.asker();
        String why = asksDocker ? "" : ", and without discovery.docker Outrider cannot tell why";
        return new MissingServiceNotice(name, MissingServiceReason.UNKNOWN, since, what + why, "");
    }
}
