package org.bolabaden.outrider.fleet.election;

import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import org.bolabaden.outrider.config.registry.routes.ReplicaTrafficPolicy;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.ownership.HostOrPortClaim;
import org.bolabaden.outrider.fleet.ownership.PortOrHostName;

/**
 * A claim, with what is known of the container behind it.
 *
 * @param id has the node's present name, and the Compose project that runs the container
 * @param container Docker's name for it, by which its places go together; known only on its own node
 * @param ended when it stopped, or its node died
 */
public record ElectionCandidate(
        HostOrPortClaim claim,
        ApplicationCopyId id,
        Presence presence,
        Optional<String> container,
        Optional<Instant> ended) {

    /** Times only choose the first holder of a place, and order the copies that stand by. */
    static final Comparator<ElectionCandidate> OLDEST_FIRST =
            Comparator.comparing((ElectionCandidate one) -> one.claim.since()).thenComparing(one -> one.id.toString());

    /** What the container's node has last said of it. */
    public enum Presence {
        RUNS,
        STOPPED,
        /** An earlier container has run, and the present one has never started, as after {@code docker compose create}. */
        CREATED,
        /** The container was removed or forgotten, or is a one-off of {@code docker compose run}. */
        ENDED
    }

    public NodeName node() {
        return id.node();
    }

    PortOrHostName place() {
        return claim.place();
    }

    ReplicaTrafficPolicy copies() {
        return claim.copies();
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
    boolean hasRouter(PortOrHostName at, ApplicationCopyId other) {
        return claim.source() == HostOrPortClaim.Source.TRAEFIK
                && at.kind() == PortOrHostName.Kind.ROUTE
                && claim.host().text().equals(at.host())
                && isOf(other.application());
    }

    boolean beganAfter(ElectionCandidate old) {
        return old.ended.filter(end -> !claim.since().isBefore(end)).isPresent();
    }

    /** Returns the id by which the later steps know its offer. That of a host name has no project. */
    ApplicationCopyId offerId() {
        return claim.hasHost() ? new ApplicationCopyId(node(), id.application().inAnyProject()) : id;
    }
}
