package org.bolabaden.outrider.fleet.holder;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.NodeName;

/**
 * Records that a holder was removed or is back, and who takes over. A stop, a crash and a dead node change nothing.
 *
 * <p>The holder's node records the removal, together with the containers that wait at that moment. It cannot know those of a node that
 * it does not hear, so all of these wait until that node has named them. Only a container's own node lets it take over.
 *
 * @param before the contenders at the last decision
 * @param removedHere tells whether Docker no longer has a container of this node that asked for a place
 * @param names the name of the service at each port
 */
record Takeovers(
        FleetView fleet,
        Contenders contenders,
        Contenders before,
        BiPredicate<Place, CopyId> removedHere,
        Map<Place, String> names) {
    Holder after(Holder holder) {
        if (!contenders.knowsOwn(holder.place())) {
            return holder;
        }
        List<NodeName> listed = contenders.listedFor(holder.place());
        if (holder.standing() == Holder.Standing.FORGOTTEN || !(listed.isEmpty() || listed.contains(holder.node()))) {
            return heir(holder)
                    .filter(one -> fleet.speaksFor(one.node()))
                    .map(one -> succeeded(holder, one))
                    .orElse(holder);
        }
        Holder told = fleet.speaksFor(holder.node()) ? withOwnNews(holder) : holder;
        return told.standing() == Holder.Standing.REMOVED ? afterRemoval(withOwnWaiting(told)) : told;
    }

    private Holder withOwnNews(Holder holder) {
        Optional<Contender> running = contenders
                .at(holder.place())
                .filter(one -> holder.is(one) && one.runs() && !outlivesItsContainer(holder, one))
                .findFirst();
        if (running.isPresent()) {
            boolean maybeReplaced = holder.hasEnded() && holder.copies().isSingle() && fleet.isOutnumbered();
            // Several nodes speak for one of an earlier release, and must not correct each other's names without end.
            boolean keepsName =
                    !holder.node().equals(fleet.self()) && !holder.service().isEmpty();
            return maybeReplaced
                    ? holder
                    : holder.confirmed(
                            running.get(),
                            keepsName ? holder.service() : names.getOrDefault(holder.place(), holder.service()));
        }
        return !holder.hasEnded() && isRemoved(holder) ? holder.removed(waitingNow(holder)) : holder;
    }

    /** Traefik drops a router seconds after Docker has removed its container. A container that starts meanwhile is a new one. */
    private boolean outlivesItsContainer(Holder holder, Contender own) {
        return own.id().equals(holder.id()) && !holder.names().container().isEmpty() && isRemoved(holder);
    }

    private boolean isRemoved(Holder holder) {
        return holder.node().equals(fleet.self())
                ? removedHere.test(holder.place(), holder.id())
                : contenders.at(holder.place()).noneMatch(one -> holder.is(one) && one.exists());
    }

    /** One list of Docker may show both the removal and the new container, as when a project is renamed. */
    private Set<CopyId> waitingNow(Holder holder) {
        Stream<CopyId> known = contenders
                .at(holder.place())
                .filter(one -> one.exists() && !holder.is(one))
                .filter(one -> !one.node().equals(holder.node())
                        || before.at(holder.place())
                                .anyMatch(old -> old.exists() && old.id().equals(one.id())))
                .map(Contender::id);
        Stream<CopyId> unknown = fleet.peers().stream()
                .filter(peer -> !fleet.hears(peer))
                .map(peer -> new CopyId(peer, ApplicationId.ANY));
        return Stream.concat(known, unknown).collect(Collectors.toSet());
    }

    /** Names this node's containers that wait. One that is removed waits no longer, and another application waits while a copy is left. */
    private Holder withOwnWaiting(Holder holder) {
        boolean copyIsLeft = !contenders.word(holder).isSingle()
                && contenders.copiesOf(holder).anyMatch(Contender::exists);
        Stream<CopyId> own = contenders
                .at(holder.place())
                .filter(one -> fleet.speaksFor(one.node()) && one.exists() && !holder.is(one))
                .filter(one -> holder.keepsWaiting(one) || (copyIsLeft && !holder.hasCopy(one)))
                .map(Contender::id);
        Stream<CopyId> kept =
                holder.waiting().stream().filter(id -> !fleet.speaksFor(id.node()) || isStoppedHere(holder, id));
        return holder.removed(Stream.concat(kept, own).collect(Collectors.toSet()));
    }

    /** A node that has lost its state offers no stopped container, but Docker still has it. */
    private boolean isStoppedHere(Holder holder, CopyId id) {
        return id.node().equals(fleet.self())
                && !id.application().equals(ApplicationId.ANY)
                && !removedHere.test(holder.place(), id);
    }

    private Holder afterRemoval(Holder holder) {
        if (!fleet.hearsMajority() && (fleet.isOutnumbered() || !fleet.hears(holder.node()))) {
            // The holder may be back, or replaced, where this node cannot hear it.
            return holder;
        }
        boolean pool = !contenders.word(holder).takesTurns();
        return contenders
                .at(holder.place())
                .filter(one ->
                        (pool && holder.hasCopy(one)) ? one.exists() : (one.lives() && !holder.keepsWaiting(one)))
                .min(Comparator.comparing((Contender one) -> !holder.is(one))
                        .thenComparing(one -> !holder.hasCopy(one)))
                .filter(one -> fleet.speaksFor(one.node()) && !holder.is(one))
                .map(one -> succeeded(holder, one))
                .orElse(holder);
    }

    /** Returns who gets a place that the operator has given up: a copy before another application, and none of several that may differ in their data. */
    private Optional<Contender> heir(Holder holder) {
        List<Contender> living =
                contenders.at(holder.place()).filter(Contender::lives).toList();
        List<Contender> copies = living.stream().filter(holder::hasCopy).toList();
        List<Contender> among = copies.isEmpty() ? living : copies;
        return among.stream()
                .filter(one -> among.stream()
                        .allMatch(other -> other.id().equals(one.id())
                                || (!other.copies().isSingle()
                                        && !one.copies().isSingle()
                                        && (!copies.isEmpty()
                                                || other.isOf(one.id().application())))))
                .min(Comparator.comparing(
                        one -> !one.node().equals(holder.turn().node())));
    }

    /** A copy that stands in keeps the turn until the new holder passes its checks. */
    private Holder succeeded(Holder holder, Contender next) {
        NodeName inTurn = holder.turn().node();
        boolean standsIn = holder.hasCopy(next)
                && !next.copies().isSingle()
                && contenders
                        .copiesOf(holder)
                        .anyMatch(one -> one.node().equals(inTurn) && one.runs() && !holder.is(one));
        return holder.succeededBy(next, standsIn ? inTurn : next.node());
    }
}
