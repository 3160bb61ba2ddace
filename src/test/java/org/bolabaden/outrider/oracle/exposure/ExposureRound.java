package org.bolabaden.outrider.oracle.exposure;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.oracle.Dice;

/**
 * One fleet's work. Its text, such as {@code 7/PROXY/PUBLIC+PUBLIC+HOME/0-29}, is enough to run it again. A site
 * follows from the seed and its number, so {@code 12-12} runs one site alone.
 */
record ExposureRound(long seed, Wiring wiring, List<Place> places, int first, int last) {
    private static final int SITES_OF_A_FLEET = 50;

    private static final List<Wiring> WIRINGS = List.of(
            Wiring.INSTALLER,
            Wiring.PROXY,
            Wiring.HEADERS,
            Wiring.INSTALLER,
            Wiring.LISTS,
            Wiring.INSTALLER,
            Wiring.NO_API);

    /** Their number has no common divisor with that of the wirings, so each meets each. */
    private static final List<List<Place>> PLACES = List.of(
            List.of(Place.HOME, Place.PUBLIC, Place.PUBLIC),
            List.of(Place.PUBLIC, Place.NAT_UNSAID, Place.HOME),
            List.of(Place.BALANCED, Place.NAT, Place.WALLED),
            List.of(Place.PUBLIC, Place.SILENT, Place.NAT),
            List.of(Place.WALLED_UNSAID, Place.PUBLIC, Place.BALANCED),
            List.of(Place.NAT, Place.UNTRUSTING, Place.PUBLIC));

    static List<ExposureRound> spread(long seed, int sites) {
        List<ExposureRound> rounds = new ArrayList<>();
        for (int index = 0; index * SITES_OF_A_FLEET < sites; index++) {
            rounds.add(new ExposureRound(
                    seed * 1000 + index,
                    WIRINGS.get(index % WIRINGS.size()),
                    PLACES.get(Math.floorMod(seed + index, PLACES.size())),
                    0,
                    Math.min(SITES_OF_A_FLEET, sites - index * SITES_OF_A_FLEET) - 1));
        }
        return rounds;
    }

    /** Reads one round, or several with commas between them. */
    static List<ExposureRound> parseAll(String text) {
        return Stream.of(text.split(", *"))
                .map(one -> one.split("/"))
                .map(parts -> new ExposureRound(
                        Long.parseLong(parts[0]),
                        Wiring.valueOf(parts[1]),
                        Stream.of(parts[2].split("\\+")).map(Place::valueOf).toList(),
                        Integer.parseInt(parts[3].split("-")[0]),
                        Integer.parseInt(parts[3].split("-")[1])))
                .toList();
    }

    List<Site> sites() {
        Sites sites = new Sites(new Dice(seed), wiring);
        return IntStream.rangeClosed(0, last).mapToObj(sites::draw).toList().subList(first, last + 1);
    }

    /** The sites beyond the last one are not drawn, and every round has them. */
    ExposureRound withOnly(Site site) {
        int number = Math.min(site.number(), last);
        return new ExposureRound(seed, wiring, places, number, number);
    }

    @Override
    public String toString() {
        String nodes = places.stream().map(Place::name).collect(Collectors.joining("+"));
        return "%d/%s/%s/%d-%d".formatted(seed, wiring, nodes, first, last);
    }
}
