package org.bolabaden.outrider.core.report.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.haproxy.traffic.Observation;
import org.bolabaden.outrider.support.json.JsonRecordCodec;
import org.bolabaden.outrider.support.json.JsonTrees;
import org.junit.jupiter.api.Test;

class DryRunBackendReportTest {
    private static List<DryRunBackendReport> report(String... storedFields) {
        return DryRunBackendReport.of(
                Map.of("db", Optional.of("only watched"), "web", Optional.of("all actions")),
                Stream.of(storedFields)
                        .map(DryRunBackendReportTest::observation)
                        .toList());
    }

    private static Observation observation(String fields) {
        String stored = "{'state': 'ended', 'server': 'web/one', 'began': '2027-01-01T00:00:00Z', " + fields + "}";
        try {
            return JsonRecordCodec.read(JsonTrees.parse(stored.replace('\'', '"')), Observation.class);
        } catch (IOException malformed) {
            throw new AssertionError(malformed);
        }
    }

    private static List<String> lines(String... storedFields) {
        return report(storedFields).getFirst().changes().stream()
                .flatMap(summary -> Stream.of(summary.change(), summary.gain(), summary.risk()))
                .toList();
    }

    @Test
    void everyBackendIsListedAndThoseWithChangesComeFirst() {
        assertThat(report("'kind': 'outage', 'why': 'down: refused'"))
                .extracting(backend -> backend.backend() + " "
                        + backend.changes().size() + " " + backend.actions().orElseThrow())
                .containsExactly("web 1 all actions", "db 0 only watched");
    }

    @Test
    void anOutageThatHaproxyFoundFirstIsNoChange() {
        assertThat(report("'kind': 'outage', 'why': 'HAProxy was first'"))
                .allMatch(backend -> backend.changes().isEmpty());
    }

    @Test
    void slowSpellsAreSummedAndNameTheLowestWeight() {
        String spell =
                "'kind': 'slow', 'action': 'weights', 'why': 'latency 300 ms, the others 5 ms', 'latency_ms': 300, 'seconds': 10,"
                        + " 'requests': 50, 'others_requests': 100, 'weights': {'own': %d, 'others': %d}";

        assertThat(lines(spell.formatted(5, 10), spell.formatted(8, 100)))
                .containsExactly(
                        "Outrider would have lowered the weight of web/one to as little as 8 (others: 100) for 20.0 s,"
                                + " in total over 2 times",
                        "up to 100 requests would have gone to a faster server",
                        "the other servers would have had up to 100 more requests (+50 %)");
    }

    @Test
    void aRemovalOfAServerThatFailedNothingHasARiskAndNoGain() {
        assertThat(lines("'kind': 'unconfirmed', 'why': 'down: timeout', 'seconds': 2.5, 'requests': 30"))
                .containsExactly(
                        "Outrider would have marked web/one down for 2.5 s",
                        "none so far: HAProxy counted no failure or retry in 30 requests",
                        "HAProxy kept the server in; the other servers would have had up to 30 more requests, and a"
                                + " client with a session on this server would have lost it");
    }

    @Test
    void anEntryOfAnEarlierReleaseGetsItsActionFromItsKindAndReason() {
        assertThat(lines(
                        "'kind': 'unconfirmed', 'why': 'ejected: 9 of 9 requests failed', 'requests': 9, 'failed': 9",
                        "'kind': 'slow', 'why': 'latency 300 ms, the others 5 ms', 'latency_ms': 300, 'seconds': 3",
                        "'kind': 'outage', 'why': 'down: refused', 'seconds': 4"))
                .contains(
                        "Outrider would have ejected web/one for 0.0 s",
                        "up to 9 failed requests and 0 retries would have been avoided",
                        "Outrider would have lowered the weight of web/one for 3.0 s",
                        "Outrider would have marked web/one down 4.0 s before HAProxy did");
    }
}
