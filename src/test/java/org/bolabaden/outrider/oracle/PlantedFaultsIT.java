package org.bolabaden.outrider.oracle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The oracle can fail. A fleet settles, its Outriders are killed so that they repair nothing, and one fault after the
 * other is put into the files that they rendered. The set-ups are generated ones: none is made for a fault.
 */
@Execution(ExecutionMode.CONCURRENT)
@Tag("long")
class PlantedFaultsIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int AT_A_TIME = 4;

    @ParameterizedTest
    @ValueSource(strings = {"1010/3.6/PROXY/60", "1010/3.6/HEADERS/60"})
    void theOracleFindsEachFault(String named, @TempDir Path directory) throws IOException {
        Round round = Round.parseAll(named).getFirst();
        List<SetUp> setUps = Stream.concat(wildcardHosts(round), round.httpBatches().getLast().stream())
                .toList();
        try (ComparedFleet compared = new ComparedFleet(directory, round.installation())) {
            assertThat(compared.deploy(setUps)).isEmpty();
            assertThat(new Comparison(compared).findings(setUps))
                    .as("before any fault")
                    .isEmpty();
            compared.fleet().nodes().forEach(node -> node.outrider().kill());
            Comparison comparison = new Comparison(compared, Duration.ZERO);

            for (PlantedFault fault : PlantedFault.of(round.hop())) {
                Map<Path, String> rendered = renderedFiles(compared.fleet());
                write(compared.fleet(), rendered, fault::plantIn);
                List<Finding> found =
                        awaitFindings(() -> firstThatShow(fault, comparison, setUps), all -> !all.isEmpty());
                assertThat(found).as("findings for %s", fault).isNotEmpty();

                write(compared.fleet(), rendered, text -> text);
                assertThat(awaitFindings(() -> comparison.findings(Comparison.onlyWith(found)), List::isEmpty))
                        .as("after %s", fault)
                        .isEmpty();
            }
        }
    }

    /** A few generated wildcard hosts that have a local-only name below them. Their ids are beyond the round's. */
    private static Stream<SetUp> wildcardHosts(Round round) {
        return new Round(round.seed(), round.line(), round.hop(), 10 * round.setUps(), false)
                .batches().getLast().stream()
                        .filter(setUp -> Patterns.listed(setUp, Patterns.ENTRIES)
                                .findAny()
                                .isPresent())
                        .filter(setUp -> Patterns.listed(setUp, Patterns.EXCLUDED)
                                .findAny()
                                .isPresent())
                        .limit(round.hop() == Hop.PROXY ? 4 : 0);
    }

    /** Compares a few set-ups at a time, and returns the findings of the first that show the fault. */
    private static List<Finding> firstThatShow(PlantedFault fault, Comparison comparison, List<SetUp> setUps) {
        for (int from = 0; from < setUps.size(); from += AT_A_TIME) {
            List<Finding> found = comparison.findings(setUps.subList(from, Math.min(from + AT_A_TIME, setUps.size())));
            if (found.stream().anyMatch(fault::isShownBy)) {
                return found;
            }
        }
        return List.of();
    }

    private static List<Finding> awaitFindings(Callable<List<Finding>> findings, Predicate<List<Finding>> expected) {
        Instant deadline = Instant.now().plus(TIMEOUT);
        return await().forever()
                .pollDelay(Duration.ofSeconds(1))
                .pollInSameThread()
                .until(findings, found -> expected.test(found) || Instant.now().isAfter(deadline));
    }

    private static Map<Path, String> renderedFiles(Fleet fleet) throws IOException {
        Map<Path, String> files = new HashMap<>();
        for (FleetNode node : fleet.nodes()) {
            files.put(
                    node.outrider().rendered(), Files.readString(node.outrider().rendered()));
            if (node.haproxy().isRunning()) {
                files.put(
                        node.haproxy().rendered(),
                        Files.readString(node.haproxy().rendered()));
            }
        }
        return files;
    }

    private static void write(Fleet fleet, Map<Path, String> rendered, UnaryOperator<String> change)
            throws IOException {
        for (FleetNode node : fleet.nodes()) {
            node.write(
                    "dynamic/outrider.yaml",
                    change.apply(rendered.get(node.outrider().rendered())));
            Path file = node.haproxy().rendered();
            if (rendered.containsKey(file) && !change.apply(rendered.get(file)).equals(Files.readString(file))) {
                node.haproxy().kill();
                Files.writeString(file, change.apply(rendered.get(file)));
                node.haproxy().start();
            }
        }
    }
}
