package org.bolabaden.outrider.damage;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Fifty generated changes on each way, within the promised times. docs/development/testing.md has the options. */
class LongDamage {
    private static final long SEED = Long.getLong("outrider.damage.seed", 1);
    private static final int SHARDS = Integer.getInteger("outrider.damage.shards", 3);
    private static final String ROUNDS =
            System.getProperty("outrider.damage.rounds", "seed:1-50,sidecar:1-50,installer:1-50");

    @Test
    void overviewsAndMessagesTellWhatClientsGet(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws InterruptedException, ExecutionException {
        List<Round> rounds = new CopyOnWriteArrayList<>();
        List<Future<Shard>> shards = new ArrayList<>();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            for (Way way : Way.values()) {
                Queue<Integer> numbers = numbers(way);
                for (int left = Math.min(Integer.getInteger("outrider.damage.shards." + way, SHARDS), numbers.size());
                        left > 0;
                        left--) {
                    Shard shard =
                            new Shard(way, SEED, Judgement.Bounds.PROMISED, directory.resolve("" + shards.size()));
                    shards.add(threads.submit(() -> {
                        shard.run(numbers, rounds::add);
                        return shard;
                    }));
                }
            }
        }
        printTable(rounds);
        for (Future<Shard> shard : shards) {
            shard.get();
        }
        assertThat(rounds).as("the rounds of %s", ROUNDS).isNotEmpty();
        assertThat(rounds.stream()
                        .filter(round -> !round.violations().isEmpty())
                        .map(round -> round.way() + ":" + round.number())
                        .collect(Collectors.joining(",")))
                .as("rounds to repeat by -Doutrider.damage.seed=%d -Doutrider.damage.rounds=", SEED)
                .isEmpty();
    }

    private static Queue<Integer> numbers(Way way) {
        return Stream.of(ROUNDS.split(","))
                .map(range -> List.of(range.split("[:-]")))
                .filter(range -> Way.valueOf(range.getFirst().toUpperCase(Locale.ROOT)) == way)
                .flatMap(range -> IntStream.rangeClosed(
                                Integer.parseInt(range.get(1)), Integer.parseInt(range.getLast()))
                        .boxed())
                .collect(Collectors.toCollection(ConcurrentLinkedQueue::new));
    }

    private static void printTable(List<Round> rounds) {
        System.out.printf("%n| rounds of seed %d | seed | sidecar | installer |%n|---|--:|--:|--:|%n", SEED);
        for (Judgement.Effect effect : Judgement.Effect.values()) {
            printRow("clients: " + effect, rounds, round -> round.judgement().effect() == effect);
        }
        for (Judgement.Rule rule : Judgement.Rule.values()) {
            printRow("wrong: " + rule, rounds, round -> round.breaks(rule));
        }
    }

    private static void printRow(String title, List<Round> rounds, Predicate<Round> counts) {
        System.out.println(Stream.of(Way.values())
                .map(way -> ""
                        + rounds.stream()
                                .filter(round -> round.way() == way)
                                .filter(counts)
                                .count())
                .collect(Collectors.joining(
                        " | ", "| " + title.toLowerCase(Locale.ROOT).replace('_', ' ') + " | ", " |")));
    }
}
