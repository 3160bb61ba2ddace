package org.bolabaden.outrider.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What the oracle's reports rest on: a round can be repeated, a trial can be read back, and shrinking leaves files that
 * Traefik takes.
 */
@Tag("slow")
class SetUpsTest {
    private final Round round = new Round(7, "3.6", Hop.PROXY, 50, true);

    @Test
    void theTextOfARoundGivesTheSameSetUpsAgain() {
        assertThat(Round.parseAll(round.toString()).getFirst().batches()).isEqualTo(round.batches());
    }

    @Test
    void aTrialIsReadBackAsItWasWritten(@TempDir Path directory) throws IOException {
        Trial trial = new Trial(round.installation(), round.batches().getLast());

        assertThat(Trial.read(Files.writeString(directory.resolve("trial.yaml"), Yaml.write(trial))))
                .isEqualTo(trial);
    }

    @Test
    void theLongRunHasEveryLineWithEveryHopAndHalfOfItsSetUpsOnTheInstallersFiles() {
        List<Round> rounds = Round.spread(1, 2000, Round.LINES);

        assertThat(rounds.stream().mapToInt(Round::setUps).sum()).isEqualTo(2000);
        assertThat(rounds.stream().map(one -> one.line() + one.hop()).distinct())
                .hasSize(12);
        assertThat(rounds.stream()
                        .filter(Round::installer)
                        .mapToInt(Round::setUps)
                        .sum())
                .isEqualTo(1000);
    }

    @Test
    void shrinkingLeavesNoSectionEmpty() {
        JsonNode tree = Yaml.read("{a: {x: 1, y: 2}, b: {list: [1, 2], tls: {}}}");

        assertThat(Removals.apply(tree, List.of("/a/x", "/a/y", "/b/list/0")))
                .isEqualTo(Yaml.read("{a: {x: 1, y: 2}, b: {list: [2], tls: {}}}"));
    }
}
