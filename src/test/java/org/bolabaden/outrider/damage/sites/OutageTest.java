package org.bolabaden.outrider.damage.sites;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each flaw is found in the messages about an outage that begins at second 100. */
class OutageTest {
    @ParameterizedTest
    @CsvSource({
        "300, 0, 220, 430, 250, []",
        "230, 0, '', '', '', []",
        "300, 0, '', '', 250, [MISSED]",
        "150, 50, 130, 280, '', []",
        "150, 50, 131, 280, '', [LATE_FOR_A_CRASH]",
        "199, 0, 190, 330, '', [FALSE_ALERT]",
        "300, 0, 50, 430, '', [FALSE_ALERT]",
        "300, 0, 220 222, 430, 250, [REPEATED]",
        "300, 0, 220, 430 432, 250, [REPEATED]",
        "300, 0, 220, 290, 250, [FALSE_RECOVERY]",
        "300, 0, 220, '', 250, [NO_RECOVERY]"
    })
    void theMessagesHaveThoseFlaws(
            int ended, int crashed, String alerts, String recoveries, String ofMonitor, String flaws) {
        Outage outage = new Outage(
                Instant.ofEpochSecond(100),
                Instant.ofEpochSecond(ended),
                Duration.ofSeconds(crashed),
                times(alerts),
                times(recoveries),
                times(ofMonitor));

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
