package org.bolabaden.outrider.cli.importing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Counts the judgements of a comparison, and keeps the first fault of each set-up. */
final class Judgements {
    /** How many set-ups each comparison generates; {@code ./verify --import} sets it. */
    static final String SETUPS = "outrider.import.setups";

    /** The seed of the first set-up; the others follow. */
    static final long SEED = Long.getLong("outrider.import.seed", 1);

    private static final int MAX_SHOWN = 3;

    private final Map<Judgement, Integer> counts = new EnumMap<>(Judgement.class);
    private final Map<String, String> faults = new LinkedHashMap<>();
    private int served;

    /**
     * Judges one request.
     *
     * @param setUp its seed or name, its files and what was imported; shown with a fault
     */
    Judgement add(String setUp, Object request, Seen original, Seen ours, boolean said) {
        Judgement judgement = Judgement.of(original, ours, said);
        counts.merge(judgement, 1, Integer::sum);
        served += judgement == Judgement.SAME && ours.isServed() ? 1 : 0;
        if (judgement.isFault()) {
            faults.putIfAbsent(
                    setUp, "%s: %s\n  original: %s\n  ours: %s".formatted(judgement, request, original, ours));
        }
        return judgement;
    }

    int count(Judgement judgement) {
        return counts.getOrDefault(judgement, 0);
    }

    /** Requests that both served alike. An import that closes everything has no fault, and none of these. */
    int servedAlike() {
        return served;
    }

    void assertNoFault() {
        assertThat(faults.entrySet().stream()
                        .limit(MAX_SHOWN)
                        .map(fault -> fault.getValue() + "\n" + fault.getKey())
                        .collect(Collectors.joining("\n\n")))
                .as("%d set-ups with faults; %s", faults.size(), this)
                .isEmpty();
    }

    @Override
    public String toString() {
        return Stream.of(Judgement.values())
                        .map(judgement -> judgement + " " + count(judgement))
                        .collect(Collectors.joining(", "))
                + "; served alike " + served;
    }
}
