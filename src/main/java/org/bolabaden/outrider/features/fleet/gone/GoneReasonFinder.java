package org.bolabaden.outrider.features.fleet.gone;

import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.features.fleet.docker.ContainerState;
import org.bolabaden.outrider.features.fleet.docker.ContainerStates;
import org.bolabaden.outrider.features.fleet.ownership.StoppedContainerClaimRetention;

/**
 * Finds out from Docker why this node has lost names. Pure.
 *
 * @param lacking the names that the node's reports still have although their router or container is gone, each with the
 *     time since when; also the passthrough names that have just gone
 * @param present the {@link RouteClaimKey#id} of each name that the node has now
 * @param docker empty if Docker is not asked, or has not answered this process
 * @param asksDocker whether {@code discovery.docker} is set
 * @param awaited the ids of the names that are down and not forgotten, and so do not end by time
 */
public record GoneReasonFinder(
        Map<RouteClaimKey, Instant> lacking,
        Set<String> present,
        Optional<ContainerStates> docker,
        boolean asksDocker,
        Set<String> awaited) {

    /** Returns the names that are gone now, given those of the last decision. */
    public List<GoneNote> after(List<GoneNote> before, Instant now) {
        Set<String> reported = lacking.keySet().stream().map(RouteClaimKey::id).collect(Collectors.toSet());
        Map<String, GoneNote> all = new HashMap<>();
        lacking.forEach((key, since) -> all.put(key.id(), unknown(key, since)));
        before.forEach(known -> all.put(known.key().id(), known));
        return all.values().stream()
                .map(note -> judged(note, now))
                .filter(note ->
                        note.isNotRestored() || !present.contains(note.key().id()))
                .filter(note -> reported.contains(note.key().id())
                        || (outlastsItsClaim(note)
                                && (isAwaited(note) || !StoppedContainerClaimRetention.isOver(note.since(), now))))
                .sorted(Comparator.comparing(note -> note.key().id()))
                .toList();
    }

    /**
     * Another name is gone only while it is among the claims. It may have left them because it now stays local.
     */
    private static boolean outlastsItsClaim(GoneNote note) {
        return note.key().kind() == RouteClaimKey.Kind.PASSED
                || note.isNotRestored()
                || note.isPruned()
                || note.reason() == GoneReason.CRASHED
                || note.reason().isOnPurpose();
    }

    private boolean isAwaited(GoneNote note) {
        return note.reason().keepsClaim() && awaited.contains(note.key().id());
    }

    private GoneNote judged(GoneNote known, Instant now) {
        RouteClaimKey key = known.key();

        if (!asksDocker || !key.isOfDocker()) {
            return unknown(key, known.since());
        }
        if (docker.isEmpty()) {
            return known;
        }
        ContainerStates states = docker.get().withRemovedCrashes();
        Optional<ContainerState> state = key.kind() == RouteClaimKey.Kind.OWN_LABEL
                ? states.ofRequest(key.requester())
                : states.ofRouter(key.requester(), key.host());
        if (state.isEmpty() && (known.isNotRestored() || known.isRemovedCrash() || known.isPruned())) {
            return known;
        }
        // The removal of a container that has long been stopped is told for ten minutes too, so that every node hears
        // of it.
        Instant removed = known.reason().keepsClaim() ? now : known.since();
        return state.map(found -> ofContainer(known, found))
                .orElseGet(() -> GoneNote.removed(
                        key, removed, states.activity().vanishedContainer(key.requester(), key.host())));
    }

    private static GoneNote ofContainer(GoneNote known, ContainerState state) {
        RouteClaimKey key = known.key();
        boolean label = key.kind() == RouteClaimKey.Kind.OWN_LABEL;
        GoneReason reason = switch (state.kind()) {
            // A crash is over when the name is served again, and not when the container starts.
            case RUNS, UNREADY ->
                known.reason() == GoneReason.CRASHED
                        ? GoneReason.CRASHED
                        : label ? GoneReason.STOPPING : GoneReason.WITHOUT_ROUTER;
            case CRASHED -> GoneReason.CRASHED;
            case SLEEPS -> GoneReason.SLEEPS;
            case STOPPED -> GoneReason.STOPPED;
        };
        String rest = state.kind() == ContainerState.Kind.RUNS && !label
                ? ", but Traefik has no router " + key.requester()
                : "";
        return new GoneNote(key, reason, known.since(), state.description() + rest, state.container(), state.detail());
    }

    private GoneNote unknown(RouteClaimKey key, Instant since) {
        String what = key.kind() == RouteClaimKey.Kind.OWN_LABEL
                ? "its container no longer runs"
                : "Traefik no longer has the router " + key.requester();
        String why = asksDocker ? "" : ", and without discovery.docker Outrider cannot tell why";
        return new GoneNote(key, GoneReason.UNKNOWN, since, what + why);
    }
}
