package org.bolabaden.outrider.oracle;

import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Makes failing set-ups small in the fleet in which they failed. A deployment takes seconds, however many set-ups it
 * has: so each round tries all single removals at once, each under names of its own, and then more and more of the
 * harmless ones together.
 */
final class Shrinker {
    private static final int ROUNDS = 3;
    private static final Duration STABLE = Duration.ofSeconds(3);

    private final ComparedFleet compared;

    Shrinker(ComparedFleet compared) {
        this.compared = compared;
    }

    /** The same symptom with the smallest set-up that was found. */
    Finding shrink(Finding finding) {
        Finding smallest = finding;
        for (int round = 0; round < ROUNDS; round++) {
            Optional<Finding> smaller = smaller(smallest);
            if (smaller.isEmpty()) {
                break;
            }
            smallest = smaller.get();
        }
        return smallest;
    }

    private Optional<Finding> smaller(Finding finding) {
        List<List<String>> singles =
                Removals.of(finding.setUp().containers()).stream().map(List::of).toList();
        List<String> harmless = stillFailing(finding, singles).keySet().stream()
                .map(List::getFirst)
                .toList();
        List<List<String>> together = IntStream.rangeClosed(1, harmless.size())
                .mapToObj(count -> harmless.subList(0, count))
                .toList();
        return stillFailing(finding, together).values().stream()
                .min(Comparator.comparing(
                        one -> one.setUp().containers().toString().length()));
    }

    private Map<List<String>, Finding> stillFailing(Finding finding, List<List<String>> removals) {
        Map<List<String>, SetUp> candidates = new LinkedHashMap<>();
        SetUp whole = finding.setUp();
        for (List<String> removal : removals) {
            SetUp candidate =
                    new SetUp(whole.id(), Removals.apply(whole.containers(), removal), List.of(finding.probe()));
            if (!Ties.areIn(candidate, compared.installation())) {
                candidates.put(removal, candidate.renamed(compared.spareId()));
            }
        }
        List<Finding> found = candidates.isEmpty() ? List.of() : run(List.copyOf(candidates.values()));
        Map<List<String>, Finding> failing = new LinkedHashMap<>();
        candidates.forEach((removal, candidate) -> found.stream()
                .filter(one ->
                        one.setUp().id().equals(candidate.id()) && one.symptom().equals(finding.symptom()))
                .findFirst()
                .ifPresent(one -> failing.put(removal, one)));
        return failing;
    }

    private List<Finding> run(List<SetUp> batch) {
        compared.deploy(batch);
        return new Comparison(compared, STABLE).findings(batch);
    }
}
