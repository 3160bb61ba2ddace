package org.bolabaden.outrider.damage.sites;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each flaw is found in the messages about an outage from second 100 to second 300. */
class OutageTest {
    @ParameterizedTest
    @CsvSource({
        "true, 145, 310, []",
        "true, 146, 310, [LATE]",
        "false, 220, 310, []",
        "false, 221, 310, [LATE]",
        "true, '', '', [MISSED]",
        "true, 50 110, 60 310, [FALSE_ALARM]",
        "true, 110 112, 310, [REPEATED]",
        "true, 110, 310 312, [REPEATED]",
        "true, 110, 200, [FALSE_ALL_CLEAR]",
        "true, 110, '', [NO_ALL_CLEAR]"
    })
    void theMessagesHaveThoseFlaws(boolean visited, String alarms, String allClears, String flaws) {
        Outage outage = new Outage(
                visited, Instant.ofEpochSecond(100), Instant.ofEpochSecond(300), times(alarms), times(allClears));

        assertThat(outage.flaws()).hasToString(flaws);
    }

    private static List<Instant> times(String seconds) {
        return Stream.of(seconds.split(" "))
                .filter(one -> !one.isEmpty())
                .map(Long::valueOf)
                .map(Instant::ofEpochSecond)
                .toList();
    }
}
