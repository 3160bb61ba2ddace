package org.bolabaden.outrider.oracle;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One fleet's work. All of it follows from these values, so {@link #toString} is enough to run it again.
 *
 * @param setUps how many; a fleet gets a few of them first, and then the rest in their place
 * @param installer whether the nodes run the installer's files, or a generated installation
 */
record Round(long seed, String line, Hop hop, int setUps, boolean installer) {
    static final List<String> LINES = List.of("3.7", "3.6", "3.0");

    /** The lengths of these two have no common divisor with the number of lines, so each hop meets each line. */
    private static final List<Hop> INSTALLERS_HOPS = List.of(Hop.PROXY, Hop.HAPROXY_DEAD, Hop.PROXY, Hop.PROXY);

    private static final List<Hop> OTHER_HOPS =
            List.of(Hop.PROXY, Hop.HEADERS, Hop.MIXED, Hop.PROXY, Hop.HAPROXY_DEAD, Hop.HEADERS, Hop.PROXY);

    /**
     * Fleets for that many set-ups, over those lines and all hops. Some get fewer than 100 host names at once, and some
     * more. Half of the set-ups run on the installer's files. Those fleets differ less from each other, so they are
     * fewer and larger.
     */
    static List<Round> spread(long seed, int setUps, List<String> lines) {
        Dice dice = new Dice(seed);
        List<Round> rounds = new ArrayList<>();
        for (boolean installer : List.of(true, false)) {
            List<Hop> hops = installer ? INSTALLERS_HOPS : OTHER_HOPS;
            int left = installer ? setUps / 2 : setUps - setUps / 2;
            for (int index = 0; left > 0; index++, left -= rounds.getLast().setUps()) {
                int size = dice.chance(installer ? 70 : 20) ? dice.between(90, 110) : dice.between(20, 40);
                rounds.add(new Round(
                        seed * 1000 + rounds.size(),
                        lines.get(index % lines.size()),
                        hops.get(index % hops.size()),
                        Math.min(left, size),
                        installer));
            }
        }
        return rounds;
    }

    /** Reads what {@link #toString} wrote, of one round or of several with commas between them. */
    static List<Round> parseAll(String text) {
        return Stream.of(text.split(", *")).map(Round::parse).toList();
    }

    private static Round parse(String text) {
        String[] parts = text.split("/");
        return new Round(
                Long.parseLong(parts[0]),
                parts[1],
                Hop.valueOf(parts[2]),
                Integer.parseInt(parts[3]),
                text.endsWith("/installer"));
    }

    Installation installation() {
        Installation drawn = Installation.draw(new Dice(seed), line, hop);
        return installer ? drawn.byTheInstaller() : drawn;
    }

    List<List<SetUp>> batches() {
        PassthroughSetUps passed = new PassthroughSetUps(new Dice(-seed), installation());
        PatternSetUps patterns = new PatternSetUps(new Dice(seed << 20), installation());
        List<List<SetUp>> drawn = httpBatches().stream()
                .map(batch -> batch.stream()
                        .map(patterns::orInsteadOf)
                        .map(passed::orInsteadOf)
                        .toList())
                .toList();
        return IntStream.range(0, drawn.size())
                .mapToObj(index -> Stream.concat(
                                drawn.get(index).stream(), Stream.of(passed.atTheNodesNames(SetUp.id(setUps + index))))
                        .toList())
                .toList();
    }

    /** The same with HTTP routers alone, and nothing in services.yaml. */
    List<List<SetUp>> httpBatches() {
        SetUps generator = new SetUps(new Dice(~seed), installation());
        List<SetUp> all = IntStream.range(0, setUps)
                .mapToObj(number -> generator.next(SetUp.id(number)))
                .toList();
        return List.of(all.subList(0, setUps / 5), all.subList(setUps / 5, setUps));
    }

    @Override
    public String toString() {
        return seed + "/" + line + "/" + hop + "/" + setUps + (installer ? "/installer" : "");
    }
}
