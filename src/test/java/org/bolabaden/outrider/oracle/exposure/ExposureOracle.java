package org.bolabaden.outrider.oracle.exposure;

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
import java.util.stream.Collectors;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.oracle.exposure.ExposureTrial.Finding;

/** Runs rounds. Of each breach it reports the smallest site, and writes all findings into {@code target/oracle}. */
public final class ExposureOracle {
    private static final Path LISTS = Path.of(System.getProperty("outrider.build.directory", "target"), "oracle");

    private ExposureOracle() {}

    /** Runs the rounds of that text, and returns a text for each failure. */
    public static List<String> run(Path directory, String rounds) throws IOException {
        return run(directory, ExposureRound.parseAll(rounds));
    }

    static List<String> run(Path directory, List<ExposureRound> rounds) throws IOException {
        Fleet.requireRoot();
        List<String> failures = new ArrayList<>();
        for (ExposureRound round : rounds) {
            List<String> its = run(directory, round);
            its.forEach(System.out::println);
            failures.addAll(its);
        }
        return failures;
    }

    private static List<String> run(Path directory, ExposureRound round) throws IOException {
        Instant start = Instant.now();
        try (ExposureTrial trial = new ExposureTrial(directory, round)) {
            ExposureTrial.Result result = trial.run();
            System.out.printf(
                    "exposure: round %s: %d answers, %d of them owed, %d findings in %d s%n",
                    round,
                    result.answers(),
                    result.owed(),
                    result.findings().size(),
                    Duration.between(start, Instant.now()).toSeconds());
            list(round, result.findings());
            return result.findings().stream()
                    .collect(Collectors.groupingBy(Finding::breach, TreeMap::new, Collectors.toList()))
                    .values()
                    .stream()
                    .map(same -> report(round, same))
                    .toList();
        } catch (RuntimeException | AssertionError broken) {
            return List.of("-Doutrider.exposure.round=" + round + " did not come to its end: " + broken);
        }
    }

    private static void list(ExposureRound round, List<Finding> findings) throws IOException {
        StringBuilder text = new StringBuilder(round + "\n");
        findings.stream()
                .collect(Collectors.groupingBy(one -> one.site().toString(), TreeMap::new, Collectors.toList()))
                .forEach((site, its) -> {
                    text.append("\n" + site + "\n");
                    its.forEach(one -> text.append("  " + one.breach().name() + " " + one.answer() + "\n"));
                });
        Files.writeString(Files.createDirectories(LISTS).resolve("exposure-" + round.seed() + ".txt"), text);
    }

    private static String report(ExposureRound round, List<Finding> same) {
        Finding smallest = Collections.min(
                same, Comparator.comparing(one -> one.site().toString().length()));
        return """
                %s, at %d sites. The smallest:
                  %s
                  %s
                  This site alone: -Doutrider.exposure.round=%s""".formatted(
                        smallest.breach(),
                        same.stream().map(Finding::site).distinct().count(),
                        smallest.site(),
                        smallest.answer(),
                        round.withOnly(smallest.site()));
    }
}
