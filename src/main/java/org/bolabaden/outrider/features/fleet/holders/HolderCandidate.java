package org.bolabaden.outrider.features.fleet.holders;

import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.ownership.ClaimedPlace;
import org.bolabaden.outrider.features.fleet.ownership.RouteClaim;
import org.bolabaden.outrider.features.fleet.traefik.model.LabelConfigParser;

/**
 * A claim, with what is known of the container behind it.
 *
 * @param id has the node's present name, and the Compose project that runs the container
 * @param container Docker's name for it, by which its places go together; known only on its own node
 * @param ended when it stopped, or its node died
 */
public record HolderCandidate(
        RouteClaim claim,
        ApplicationCopyId id,
        Presence presence,
        Optional<String> container,

        Optional<Instant> ended) {

    /**
     * Times only choose the first holder of a place, and order the copies that stand by. The projects behind one claim
     * are equal, and so stay in the order of their containers' ages.
     */
    static final Comparator<HolderCandidate> OLDEST_FIRST = Comparator.comparing(
                    (HolderCandidate candidate) -> candidate.claim.since())
            .thenComparing(HolderCandidate::node)
            .thenComparing(candidate -> candidate.id.application().name());

    /** What the container's node has last said of it. */
    public enum Presence {
        RUNS,
        STOPPED,
        /**
         * An earlier container has run, and the present one has never started, as after {@code docker compose create}.
         */
        CREATED,
        /** The container was removed or forgotten, or is a one-off of {@code docker compose run}. */
        ENDED
    }

    public NodeName node() {
        return id.node();
    }

    ClaimedPlace place() {
        return claim.place();
    }

    CopyPolicy copyPolicy() {
        return claim.copyPolicy();
    }

    boolean runs() {
        return presence == Presence.RUNS;
    }

    boolean isStopped() {
        return presence == Presence.STOPPED || presence == Presence.CREATED;
    }

    /** Returns true if the container exists, and has run or runs. */
    boolean hasRun() {
        return exists() && presence != Presence.CREATED;
    }

    boolean exists() {
        return presence != Presence.ENDED;
    }

    /** Returns true if the container runs, and its node is not dead. */
    boolean lives() {
        return runs() && ended.isEmpty();
    }

    boolean isOf(ApplicationId application) {
        return id.application().matches(claim.hasHost() ? application.inAnyProject() : application);
    }

    /** Returns true if this is an HTTP router with the host of that place and the name of that copy. */
    boolean hasRouter(ClaimedPlace at, ApplicationCopyId other) {
        return claim.source() == RouteClaim.Source.TRAEFIK
                && at.kind() == ClaimedPlace.Kind.ROUTE
                && claim.host().text().equals(at.host())
                && isOf(other.application());
    }

    /**
     * Returns true if this container competes with one that has no label. Up to 0.8.0, a node said nothing of a container
     * that had neither a label nor a mount.
     */
    boolean isRivalOf(HolderCandidate unlabelled) {
        return isOf(unlabelled.id.application())
                || (!copyPolicy().isSaid() && claim.requester().name().endsWith("@" + LabelConfigParser.PROVIDER))
                || copyPolicy().isSingle();
    }

    boolean beganAfter(HolderCandidate old) {
        return old.ended.filter(end -> !claim.since().isBefore(end)).isPresent();
    }

    /** Returns the id by which the later steps know its claim. That of a host name has no project. */
    ApplicationCopyId claimId() {
        return claim.hasHost() ? new ApplicationCopyId(node(), id.application().inAnyProject()) : id;
    }
}
