package org.bolabaden.outrider.damage;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Queue;
import java.util.function.Consumer;

/** Runs rounds of one seed on one rig. A rig that has not recovered is replaced. */
record Shard(Way way, long seed, Judgement.Bounds bounds, Path directory) {
    /** Takes the numbers of its rounds, counted from 1, from a queue that other shards may share. */
    void run(Queue<Integer> numbers, Consumer<Round> results) throws IOException {
        while (!numbers.isEmpty()) {
            try (Rig rig = way.start(directory.resolve(numbers.size() + ""))) {
                runWhileWhole(rig, numbers, results);
            }
        }
    }

    private void runWhileWhole(Rig rig, Queue<Integer> numbers, Consumer<Round> results) {
        for (Integer number = numbers.poll(); number != null; number = numbers.poll()) {
            Instant began = Instant.now().truncatedTo(ChronoUnit.SECONDS);
            Round round =
                    Round.run(way, rig, number, rig.damages.draw(seed, number).getLast(), bounds);
            System.out.println(round
                    + (round.violations().isEmpty()
                            ? ""
                            : "\n    logs from " + began + " in " + rig.fleet.directory()));
            results.accept(round);
            if (round.breaks(Judgement.Rule.NOT_RECOVERED)) {
                return;
            }
        }
    }
}
