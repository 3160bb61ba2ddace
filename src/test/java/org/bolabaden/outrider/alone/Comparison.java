package org.bolabaden.outrider.alone;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Plays scenarios side by side, and prints and returns what the rules find. */
record Comparison(Path directory, int atOnce) {
    List<Finding> findings(List<Scenario> scenarios) {
        // A HAProxy that is absent skips the test, which works only on the test's own thread.
        scenarios.forEach(scenario -> scenario.version().program());
        try (ExecutorService threads = Executors.newFixedThreadPool(atOnce)) {
            var rounds = scenarios.stream()
                    .map(scenario -> CompletableFuture.supplyAsync(() -> judge(scenario), threads))
                    .toList();
            List<Finding> findings =
                    rounds.stream().flatMap(round -> round.join().stream()).toList();
            System.out.printf(
                    "%d backends, %d findings, of which %d harm clients%n",
                    scenarios.stream()
                            .mapToInt(scenario -> scenario.stories().size())
                            .sum(),
                    findings.size(),
                    findings.stream()
                            .filter(finding -> finding.rule().harmsClients())
                            .count());
            return findings;
        }
    }

    /** For a busy machine: a finding that depends on timing counts if a replay of its backend breaks the same rule. */
    List<Finding> confirmedFindings(List<Scenario> scenarios) {
        List<Finding> first = findings(scenarios);
        if (first.isEmpty()
                || !first.stream().allMatch(finding -> finding.rule().dependsOnTiming())) {
            return first;
        }
        List<Scenario> replays = first.stream()
                .map(Finding::history)
                .distinct()
                .collect(Collectors.groupingBy(history -> history.round.scenario.seed()))
                .entrySet()
                .stream()
                .map(round -> Scenario.draw(
                        round.getKey(), round.getValue().stream().mapToInt(history -> history.backend.number())))
                .toList();
        List<String> titles = first.stream().map(Finding::title).toList();
        return findings(replays).stream()
                .filter(again -> !again.rule().dependsOnTiming() || titles.contains(again.title()))
                .toList();
    }

    private List<Finding> judge(Scenario scenario) {
        List<History> histories = play(scenario);
        if (histories.isEmpty()) {
            System.out.println(scenario + ": not compared, because HAProxy crashed without Outrider too");
            return List.of();
        }
        List<Finding> findings = histories.stream()
                .flatMap(history -> Stream.of(Rule.values()).flatMap(rule -> rule.judge(history).stream()))
                .toList();
        List<History.Request> requests =
                histories.stream().flatMap(history -> history.requests.stream()).toList();
        findings.forEach(System.out::println);
        histories.forEach(history -> ClientRules.documentedHarm(history)
                .ifPresent(harm -> System.out.printf(
                        "%d/%d harms clients within the documented limits: %s%n",
                        scenario.seed(), history.backend.number(), harm)));
        System.out.println("%s: %d backends, %d with rests, %d findings, %.0f s, %d pauses; requests: %s"
                .formatted(
                        scenario,
                        histories.size(),
                        histories.stream()
                                .filter(history -> !history.rests.isEmpty())
                                .count(),
                        findings.size(),
                        histories.getFirst().round.now(),
                        histories.getFirst().round.pauses.size(),
                        Timeline.outcomes(requests)));
        assertThat(histories)
                .as("HAProxy alone has served each backend of %s", scenario)
                .allMatch(history -> history.requests.stream().anyMatch(request -> request.alone() != Outcome.FAILED));
        return findings;
    }

    private List<History> play(Scenario scenario) {
        try {
            return Round.play(scenario, Files.createTempDirectory(directory, "round"));
        } catch (Exception failed) {
            throw new IllegalStateException(scenario + " could not be played: " + failed, failed);
        }
    }
}
