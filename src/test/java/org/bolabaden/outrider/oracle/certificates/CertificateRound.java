package org.bolabaden.outrider.oracle.certificates;

import java.util.List;
import java.util.stream.IntStream;
import org.bolabaden.outrider.oracle.Dice;

/**
 * The situations that one fleet meets at once, and what they have in common.
 *
 * @param innerZone whether the nodes see an inner copy of the whole zone
 */
record CertificateRound(
        long seed, EntryPoints entryPoints, Records records, boolean innerZone, List<Situation> situations) {
    /** What {@code dns:} in watcher.yaml keeps. */
    enum Records {
        THE_WILDCARD,
        ONE_NAME,
        /** There is no {@code dns:}, and the one Traefik has no key either. */
        NONE
    }

    /**
     * Eight seeds in a row have every kind of entry points. A smaller round has the first situations of a larger one.
     */
    static CertificateRound of(long seed, int size) {
        Dice dice = new Dice(seed);
        Records records = dice.chance(15) ? Records.NONE : dice.chance(50) ? Records.THE_WILDCARD : Records.ONE_NAME;
        List<EntryPoints> kinds = List.of(EntryPoints.values());
        return new CertificateRound(
                seed,
                kinds.get(Math.floorMod(seed, kinds.size())),
                records,
                dice.chance(35),
                IntStream.range(0, size)
                        .mapToObj(number -> Situation.draw(number, dice, records != Records.NONE))
                        .toList());
    }

    @Override
    public String toString() {
        return "round %d: entry points %s, dns: keeps %s%s"
                .formatted(seed, entryPoints, records, innerZone ? ", inner zone" : "");
    }
}
