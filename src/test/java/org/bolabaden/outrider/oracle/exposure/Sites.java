package org.bolabaden.outrider.oracle.exposure;

import static org.bolabaden.outrider.oracle.exposure.Copy.Trait.CHAINED;
import static org.bolabaden.outrider.oracle.exposure.Copy.Trait.FROM_FILE;
import static org.bolabaden.outrider.oracle.exposure.Copy.Trait.LATE;
import static org.bolabaden.outrider.oracle.exposure.Copy.Trait.LISTED;
import static org.bolabaden.outrider.oracle.exposure.Copy.Trait.LOW_PRIORITY;
import static org.bolabaden.outrider.oracle.exposure.Copy.Trait.PUBLISHED;
import static org.bolabaden.outrider.oracle.exposure.Copy.Trait.RENAMED;
import static org.bolabaden.outrider.oracle.exposure.Copy.Trait.UNLABELLED;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.oracle.Dice;

/**
 * Draws sites of three kinds in turn: with equal copies, with copies that differ, and both listed and labelled.
 */
record Sites(Dice dice, Wiring wiring) {
    Site draw(int number) {
        boolean listed = number % 3 == 2 || !wiring.discovers();
        boolean differing = number % 3 == 1 || (listed && dice.chance(25));
        int count = dice.pick(differing ? List.of(2, 2, 3) : List.of(1, 1, 1, 2));
        int first = dice.between(1, 3);
        List<Middleware> common = dice.chance(listed ? 75 : 40) ? List.of(accessControl()) : List.of();
        Set<Copy.Trait> ofAll = EnumSet.noneOf(Copy.Trait.class);
        perhaps(wiring == Wiring.INSTALLER ? 25 : 0, PUBLISHED, ofAll);
        perhaps(10, LOW_PRIORITY, ofAll);
        List<Copy> copies = IntStream.range(0, count)
                .mapToObj(index -> {
                    Set<Copy.Trait> traits = EnumSet.copyOf(ofAll);
                    perhaps(listed ? (index == 0 ? 100 : 80) : 0, LISTED, traits);
                    perhaps(index == 0 && !listed ? 0 : 30, LATE, traits);
                    return copy((first + index) % 3 + 1, common, differing, traits);
                })
                .toList();
        String domain = dice.chance(15) ? dice.pick(Site.PRIVATE_DOMAINS) : Site.PUBLIC_DOMAIN;
        return new Site(number, domain, copies, listed ? entry() : Site.Entry.PLAIN);
    }

    private Site.Entry entry() {
        return dice.chance(45) ? dice.pick(List.of(Site.Entry.values())) : Site.Entry.PLAIN;
    }

    private Copy copy(int node, List<Middleware> common, boolean differing, Set<Copy.Trait> traits) {
        if (traits.contains(LISTED) && dice.chance(differing ? 25 : 5)) {
            return new Copy(node, List.of(), List.of(), EnumSet.of(LISTED, UNLABELLED));
        }
        List<Middleware> middlewares = new ArrayList<>(differing ? changed(common) : common);
        if (dice.chance(25)) {
            middlewares.add(dice.between(0, middlewares.size()), dice.pick(Middleware.HARMLESS));
        }
        boolean mayGuardAPath = differing || traits.contains(LISTED);
        List<Middleware> atAdmin = mayGuardAPath && dice.chance(15) ? List.of(accessControl()) : List.of();
        perhaps(differing ? 15 : 0, RENAMED, traits);
        perhaps(15, CHAINED, traits);
        perhaps(25, FROM_FILE, traits);
        return new Copy(node, middlewares, atAdmin, traits);
    }

    private List<Middleware> changed(List<Middleware> common) {
        return switch (dice.between(1, 6)) {
            case 1, 2 -> common;
            case 3 -> List.of();
            case 4 -> List.of(accessControl());
            default ->
                Stream.concat(common.stream(), Stream.of(accessControl()))
                        .distinct()
                        .toList();
        };
    }

    private Middleware accessControl() {
        return dice.chance(25) ? Middleware.PASSWORD : dice.pick(Middleware.ACCESS_CONTROLS);
    }

    private void perhaps(int percent, Copy.Trait trait, Set<Copy.Trait> traits) {
        if (dice.chance(percent)) {
            traits.add(trait);
        }
    }
}
