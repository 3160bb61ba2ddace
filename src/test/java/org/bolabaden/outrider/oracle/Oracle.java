package org.bolabaden.outrider.oracle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.bolabaden.outrider.blackbox.Artefact;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.NodeTraefik;

/** Runs rounds. Of each symptom it shrinks and reports one finding. */
final class Oracle {
    private static final Path TRIALS = Path.of(System.getProperty("outrider.build.directory", "target"), "oracle");
    private static final int MAX_SHRUNK = Integer.getInteger("outrider.oracle.shrink", 3);

    /** A native fleet waits for much of its time; three JVMs keep two cores busy. */
    private static final int FLEETS_AT_ONCE = Artefact.isNative() ? 2 : 1;

    /**
     * Beside another fleet on two cores, one routing decision for so many set-ups takes longer than
     * {@link Comparison#STABLE}.
     */
    private static final int LARGE_ROUND = 50;

    private final Path directory;
    private final Tally tally = new Tally();
    private final AtomicInteger shrunk = new AtomicInteger();
    private final List<String> failures = Collections.synchronizedList(new ArrayList<>());

    Oracle(Path directory) {
        this.directory = directory;
    }

    /** Returns a text for each failure. */
    List<String> run(List<Round> rounds) {
        rounds.forEach(round -> NodeTraefik.program(round.line()));
        Fleet.requireRoot();
        try (ExecutorService fleets = Executors.newFixedThreadPool(FLEETS_AT_ONCE)) {
            rounds.stream()
                    .filter(round -> round.setUps() < LARGE_ROUND)
                    .forEach(round -> fleets.execute(() -> run(round)));
        }
        rounds.stream().filter(round -> round.setUps() >= LARGE_ROUND).forEach(this::run);
        return List.copyOf(failures);
    }

    Tally tally() {
        return tally;
    }

    private void run(Round round) {
        Instant start = Instant.now();
        try (ComparedFleet compared = new ComparedFleet(directory, round.installation())) {
            List<Finding> all = new ArrayList<>();
            for (List<SetUp> batch : round.batches()) {
                all.addAll(judge(round, batch, compared));
            }
            System.out.printf(
                    "oracle: round %s, %s: %d findings in %d s%n",
                    round,
                    round.installation().traits(),
                    all.size(),
                    Duration.between(start, Instant.now()).toSeconds());
            list(round, all);
            for (List<Finding> same : all.stream()
                    .collect(Collectors.groupingBy(Finding::symptom, TreeMap::new, Collectors.toList()))
                    .values()) {
                report(round, same, compared);
            }
        } catch (IOException | RuntimeException | AssertionError broken) {
            fail("-Doutrider.oracle.round=" + round + " did not come to its end: " + broken);
        }
    }

    private List<Finding> judge(Round round, List<SetUp> batch, ComparedFleet compared) {
        List<String> missing = compared.deploy(batch);
        Comparison comparison = new Comparison(compared);
        // In a fleet that has not settled, hundreds of findings would bury the cause.
        List<Finding> findings = missing.isEmpty() ? comparison.findings(batch) : List.of();
        List<String> harm = compared.harm();
        if (!harm.isEmpty()) {
            fail("-Doutrider.oracle.round=%s with %s:%n%s"
                    .formatted(round, round.installation(), String.join("\n", harm)));
        }
        if (!missing.isEmpty()) {
            throw new AssertionError("%s: %s%n%s".formatted(round.installation(), missing, compared.errors()));
        }
        tally.add(round.installation(), batch, comparison.exchanges(), findings, harm.size());
        return findings;
    }

    /** Writes all findings into a file, each under its set-up. */
    private static void list(Round round, List<Finding> findings) throws IOException {
        StringBuilder text = new StringBuilder();
        findings.stream()
                .collect(
                        Collectors.groupingBy(finding -> finding.setUp().toString(), TreeMap::new, Collectors.toList()))
                .forEach((setUp, its) -> {
                    text.append("\n").append(setUp).append("\n");
                    its.forEach(finding -> text.append(finding).append("\n"));
                });
        Files.writeString(Files.createDirectories(TRIALS).resolve(round.seed() + ".txt"), text);
    }

    private void report(Round round, List<Finding> same, ComparedFleet compared) throws IOException {
        Finding finding = Collections.min(
                same,
                Comparator.comparing(one -> one.setUp().containers().toString().length()));
        if (shrunk.getAndIncrement() < MAX_SHRUNK) {
            finding = new Shrinker(compared).shrink(finding);
        }
        SetUp setUp = finding.setUp().asking(List.of(finding.probe()));
        Path file = Files.createDirectories(TRIALS).resolve(round.seed() + "-" + failures.size() + ".yaml");
        Files.writeString(file, Yaml.write(new Trial(round.installation(), List.of(setUp))));
        fail("""
                %d times %s with %s
                %s
                %s
                The round again: -Doutrider.oracle.round=%s; this set-up alone: -Doutrider.oracle.replay=%s
                """.formatted(same.size(), finding.symptom(), round.installation(), finding, setUp, round, file));
    }

    private void fail(String text) {
        System.out.println(text);
        failures.add(text);
    }
}
