package org.bolabaden.outrider.oracle;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One fleet's work. All of it follows from these values, so {@link #toString} is enough to run it again.
 *
 * @param setUps how many; a fleet gets a few of them first, and then the rest in their place
 */
record Round(long seed, String line, Hop hop, int setUps) {
    private static final List<String> LINES = List.of("3.7", "3.6", "3.0");

    /** Fleets for that many set-ups, over all lines and hops. Some get fewer than 100 host names at once, and some more. */
    static List<Round> spread(long seed, int setUps) {
        Dice dice = new Dice(seed);
        List<Round> rounds = new ArrayList<>();
        for (int left = setUps; left > 0; left -= rounds.getLast().setUps()) {
            int index = rounds.size();
            Hop hop = index % 7 == 6 ? Hop.MIXED : index % 2 == 0 ? Hop.PROXY : Hop.HEADERS;
            int size = dice.chance(30) ? dice.between(90, 110) : dice.between(20, 45);
            rounds.add(new Round(seed * 1000 + index, LINES.get(index % 3), hop, Math.min(left, size)));
        }
        return rounds;
    }

    /** Reads what {@link #toString} wrote, of one round or of several with commas between them. */
    static List<Round> parseAll(String text) {
        return Stream.of(text.split(", *")).map(Round::parse).toList();
    }

    private static Round parse(String text) {
        String[] parts = text.split("/");
        return new Round(Long.parseLong(parts[0]), parts[1], Hop.valueOf(parts[2]), Integer.parseInt(parts[3]));
    }

    Installation installation() {
        return Installation.draw(new Dice(seed), line, hop);
    }

    List<List<SetUp>> batches() {
        PassedSetUps passed = new PassedSetUps(new Dice(-seed), installation());
        return httpBatches().stream()
                .map(batch -> batch.stream().map(passed::orInsteadOf).toList())
                .toList();
    }

    /** The same with HTTP routers alone. */
    List<List<SetUp>> httpBatches() {
        SetUps generator = new SetUps(new Dice(~seed), installation());
        List<SetUp> all = IntStream.range(0, setUps)
                .mapToObj(number -> generator.next(SetUp.id(number)))
                .toList();
        return List.of(all.subList(0, setUps / 5), all.subList(setUps / 5, setUps));
    }

    @Override
    public String toString() {
        return seed + "/" + line + "/" + hop + "/" + setUps;
    }
}
