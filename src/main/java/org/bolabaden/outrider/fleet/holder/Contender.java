package org.bolabaden.outrider.fleet.holder;

import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import org.bolabaden.outrider.config.registry.Copies;
import org.bolabaden.outrider.config.registry.NodeName;

/**
 * A container that asks for a place.
 *
 * @param container Docker's name for it, by which its places go together; known only on its own node
 * @param since when its node first saw it. Times only choose the first holder of a place, and order the copies that stand by
 * @param ended when it stopped, or its node died
 */
public record Contender(
        Place place,
        CopyId id,
        Copies copies,
        Presence presence,
        Optional<String> container,
        Instant since,
        Optional<Instant> ended) {
    static final Comparator<Contender> OLDEST_FIRST =
            Comparator.comparing(Contender::since).thenComparing(one -> one.id().toString());

    /** What the container's node has last said of it. */
    public enum Presence {
        RUNS,
        STOPPED,
        /** The container was removed or forgotten, or is a one-off of {@code docker compose run}. */
        ENDED
    }

    public NodeName node() {
        return id.node();
    }

    boolean runs() {
        return presence == Presence.RUNS;
    }

    boolean exists() {
        return presence != Presence.ENDED;
    }

    /** Returns true if the container runs, and its node is not dead. */
    boolean lives() {
        return runs() && ended.isEmpty();
    }

    boolean isOf(ApplicationId application) {
        return id.application().matches(place.isPort() ? application : application.inAnyProject());
    }

    /** Returns true if this is an HTTP router with the host of that place and the name of that copy. */
    boolean hasRouter(Place at, CopyId other) {
        return place.kind() == Place.Kind.ROUTE
                && at.kind() == Place.Kind.ROUTE
                && place.host().equals(at.host())
                && isOf(other.application());
    }

    boolean beganAfter(Contender old) {
        return old.ended.filter(end -> !since.isBefore(end)).isPresent();
    }

    /** Returns the id by which the later steps know its offer. That of a host name has no project. */
    CopyId offerId() {
        return place.isPort() ? id : new CopyId(node(), id.application().inAnyProject());
    }
}
