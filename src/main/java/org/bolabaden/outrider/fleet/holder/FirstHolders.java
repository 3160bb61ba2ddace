package org.bolabaden.outrider.fleet.holder;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.NodeName;

/**
 * Chooses the holder of a place that has never had one. Every node guesses, as the releases without holders chose: the oldest
 * container, or one that was started after its application had ended. The guess becomes a fact when that container's node records it.
 *
 * @param inherited true while the choices of such a release are taken over, which must serve on
 */
record FirstHolders(FleetView fleet, Contenders contenders, HolderLedger.Knowledge knowledge, boolean inherited) {
    /**
     * Returns the first record of a place; empty if it needs none, as a host does whose copies are a pool.
     *
     * @param known the records of all places, with the last guess for this one
     */
    Optional<Holder> of(Place place, Map<Place, Holder> known) {
        return oldest(place)
                .map(first -> recorded(first, known))
                .filter(first -> place.isPort() || contenders.word(first).takesTurns());
    }

    private Optional<Contender> oldest(Place place) {
        if (contenders.at(place).noneMatch(Contender::exists)) {
            return Optional.empty();
        }
        Contender oldest = contenders.at(place).findFirst().orElseThrow();
        List<Contender> copies = contenders
                .at(place)
                .filter(one -> one.isOf(oldest.id().application()))
                .toList();
        return contenders
                .at(place)
                .filter(one -> one.lives()
                        && copies.stream()
                                .allMatch(old -> old.ended()
                                        .filter(end -> !one.since().isBefore(end))
                                        .isPresent()))
                .findFirst()
                .or(() -> copies.stream().filter(Contender::exists).findFirst())
                .or(() -> Optional.of(oldest));
    }

    private Holder recorded(Contender first, Map<Place, Holder> known) {
        Place place = first.place();
        if ((knowledge == HolderLedger.Knowledge.INFORMED || knowledge == HolderLedger.Knowledge.RETURNED)
                && fleet.hasAskedAll()
                && !fleet.isOutnumbered()
                && fleet.speaksFor(first.node())
                && contenders.knowsOwn(place)) {
            return Holder.first(
                    place,
                    1,
                    new CopyId(nodeOfApplication(first, known), first.id().application()),
                    first.copies(),
                    Holder.Standing.HOLDS);
        }
        Holder guess = Holder.first(place, 0, first.id(), first.copies(), Holder.Standing.HOLDS);
        boolean serves = !contenders.word(guess).isSingle()
                && (inherited
                        || guess.equals(known.get(place))
                        || (fleet.hasAskedAll() && knowledge != HolderLedger.Knowledge.LOST));
        return serves ? guess : Holder.first(place, 0, first.id(), first.copies(), Holder.Standing.UNDECIDED);
    }

    /** A container that is a second copy at one place is so at a new one too, even if it asks for that one first. */
    private NodeName nodeOfApplication(Contender first, Map<Place, Holder> known) {
        return contenders
                .siblings(first)
                .flatMap(sibling -> Stream.ofNullable(known.get(sibling.place()))
                        .filter(other -> other.isAgreed() || other.place().compareTo(first.place()) < 0)
                        .filter(other -> !other.hasEnded()
                                && other.hasCopy(sibling)
                                && contenders.word(other).takesTurns()))
                .map(Holder::node)
                .findFirst()
                .orElse(first.node());
    }
}
