package org.bolabaden.outrider.core.report.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.bolabaden.outrider.core.haproxy.traffic.DryRunObserver;
import org.bolabaden.outrider.core.report.overview.NotReadyDiagnostics;
import org.bolabaden.outrider.core.report.overview.Overview;
import org.bolabaden.outrider.core.report.overview.RedeployAlertSuppression;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventJson;
import org.bolabaden.outrider.support.events.EventLog;
import org.bolabaden.outrider.support.files.DirectoryListing;
import org.bolabaden.outrider.support.json.JsonRecordCodec;
import org.bolabaden.outrider.support.observe.Traffic;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryTest {
    private static final Instant START = Instant.parse("2026-11-28T23:00:00Z");

    @TempDir
    Path state;

    private Instant now = START;
    private Condition condition = Condition.WELL;
    private Traffic counted = Traffic.NONE;
    private int backends = 1;
    private int samples;

    @AutoClose
    private final EventLog log = new EventLog(
            new EventJson("node1"),
            () -> now,
            new PrintStream(OutputStream.nullOutputStream()),
            new EventJson("node1")::line,
            Optional.empty());

    private History history;
    private HistorySampler sampler;

    @BeforeEach
    void start() {
        history = new History(state, "node1", new DryRunObserver(), log, () -> now);
        sampler = new HistorySampler(history, this::sample, () -> Map.of("www", counted), log, () -> now);
        sampler.takeSample();
    }

    private History.Sample sample() {
        samples++;
        Cause down = Cause.of(CauseKind.SERVICE, "www", "www is down", "refused", "")
                .as(condition, List.of("www"))
                .about(new Cause.About(Optional.empty(), Optional.of("www"), Optional.empty()))
                .began(now);
        return new History.Sample(
                new Overview(
                        condition,
                        "",
                        condition == Condition.DOWN ? List.of(down) : List.of(),
                        Map.of("www", condition),
                        Map.of()),
                any -> 1_500,
                Map.of(),
                backends,
                Map.of());
    }

    private void is(Condition so, int seconds) {
        condition = so;
        for (int i = 0; i < seconds; i += 2) {
            now = now.plusSeconds(2);
            sampler.takeSample();
        }
    }

    /** Takes the worker's turns at its own pace, beside a client who asks once a second. */
    private void runs(Duration time) {
        Instant end = now.plus(time);
        while (now.isBefore(end)) {
            Duration pause = sampler.iterate();
            now = now.plus(pause);
            counted = counted.plus(new Traffic(pause.toSeconds(), 0, 0));
        }
    }

    private void restartAfter(Duration pause) {
        history.close();
        now = now.plus(pause);
        start();
    }

    private List<Duration> incidents() {
        return history.incidents(Optional.of("www"), 10).stream()
                .map(one -> one.lasted(now))
                .toList();
    }

    @Test
    void uptimeCountsOverMidnightAndRestartsWithoutWhatWasPlannedOrUnseen() {
        is(Condition.WELL, 2);
        is(Condition.DOWN, 400);
        is(Condition.WELL, 3_598);
        is(Condition.PLANNED, 100);
        restartAfter(Duration.ofHours(2));

        assertThat(history.ofService("www").day()).contains(90.0);
        assertThat(history.ofService("www").month()).contains(90.0);
        assertThat(history.ofService("www").hours()).isEqualTo("-".repeat(20) + "pu--");
        assertThat(history.ofService("www").responseMicros()).endsWith(1_500, 1_500, -1, -1);

        restartAfter(Duration.ofDays(40));
        is(Condition.WELL, 1_000);

        assertThat(history.ofService("www").month()).contains(100.0);
        assertThat(history.ofService("www").year()).contains(92.0);
    }

    @Test
    void uptimeBeginsWhenTheSiteIsFirstServedAndNeverAgain() {
        is(Condition.DOWN, 100);
        assertThat(history.ofService("www").day()).isEmpty();

        is(Condition.WELL, 300);
        assertThat(history.ofService("www").day()).contains(100.0);

        condition = Condition.DOWN;
        restartAfter(Duration.ofDays(3));
        is(Condition.DOWN, 100);
        assertThat(history.ofService("www").month()).contains(75.0);
    }

    @Test
    void aPartThatIsMerelyNotReadyIsNoIncidentHoweverLongItLasts() {
        OpenIncidents open = new OpenIncidents(List.of(), now, now);
        List<Cause> causes = List.of(
                NotReadyDiagnostics.waiting("http.cfg", "http.cfg is being checked", "why", now),
                Cause.of(CauseKind.DNS, "", "the records are not right", "why", "next")
                        .began(now));

        open.see(causes, RedeployAlertSuppression.NONE, now);
        open.see(causes, RedeployAlertSuppression.NONE, now.plusSeconds(60));

        assertThat(open.lasting()).extracting(Incident::kind).containsExactly("dns");
    }

    @Test
    void aMomentIsNoIncidentAndAnOutageOverACrashIsOne() {
        is(Condition.DOWN, 4);
        is(Condition.WELL, 2);
        is(Condition.DOWN, 60);
        condition = Condition.UNKNOWN;
        start();
        is(Condition.DOWN, 60);
        is(Condition.WELL, 10);

        assertThat(incidents()).containsExactly(Duration.ofMinutes(2));
    }

    @Test
    void whatEndedWhileNobodyLookedEndsWhenItWasLastSeen() {
        is(Condition.DOWN, 62);
        condition = Condition.WELL;
        restartAfter(Duration.ofDays(7));
        is(Condition.WELL, 30);

        assertThat(incidents()).containsExactly(Duration.ofMinutes(1));
    }

    @Test
    void trafficIsOfTheLastMinuteAlsoIfTheTotalsBeginAnew() {
        counted = new Traffic(100, 5, 3);
        is(Condition.WELL, 20);
        counted = new Traffic(10, 1, 2);
        is(Condition.WELL, 20);
        assertThat(history.traffic("www")).contains(new Traffic(110, 6, 2));

        is(Condition.WELL, 60);
        assertThat(history.traffic("www")).contains(new Traffic(0, 0, 2));
    }

    @Test
    void whateverIsDamagedTheNextIncidentIsKept() throws IOException {
        Random random = new Random(1);
        for (int round = 0; round < 40; round++) {
            is(Condition.DOWN, 10);
            history.close();
            for (Path file : DirectoryListing.of(state.resolve("history"))) {
                byte[] bytes = Files.readAllBytes(file);
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
                Files.write(
                        file, Arrays.copyOf(bytes, Math.max(1, bytes.length - random.nextInt(2) * random.nextInt(30))));
            }
            start();
            is(Condition.WELL, 30);
            is(Condition.DOWN, 20);
            is(Condition.WELL, 2);

            assertThat(incidents()).startsWith(Duration.ofSeconds(20));
            assertThat(history.events(1_000))
                    .allMatch(line -> RotatingJsonLog.parse(line).isPresent());
        }
    }

    @Test
    @Tag("slow")
    void aYearOfAThousandServicesWithAHundredIncidentsADayTakesLessThanTenMegabytes() throws IOException {
        Path directory = state.resolve("history");
        UptimeFiles files = new UptimeFiles(directory, why -> {});
        RotatingJsonLog journal = new RotatingJsonLog(directory.resolve("incidents.jsonl"), History.INCIDENT_BYTES);
        Random random = new Random(1);
        Map<String, LastDayUptime> all = new HashMap<>();
        IntStream.range(0, 1_000)
                .forEach(i -> all.put(
                        "service:" + Integer.toString(random.nextInt(1 << 30), 36) + ".example.org",
                        new LastDayUptime()));
        condition = Condition.DOWN;
        for (long day = 20_000; day < 20_370; day++) {
            for (LastDayUptime hours : all.values()) {
                hours.add(day * 24, 85_000, false, 900);
                hours.add(day * 24, random.nextInt(1_400), true, 0);
            }
            files.write(all, day * 24);
            journal.append(Collections.nCopies(
                    100,
                    JsonRecordCodec.text(
                            Incident.of(sample().overview().causes().getFirst()).over(now))));
        }

        assertThat(DirectoryListing.of(directory).stream()
                        .mapToLong(file -> file.toFile().length())
                        .sum())
                .isLessThan(10_000_000);
        assertThat(DirectoryListing.of(directory))
                .filteredOn(file -> file.getFileName().toString().startsWith("20"))
                .hasSize(365);
        assertThat(files.before(20_370)).hasSize(1_000);
    }

    @Test
    void aLargeFleetAtRestIsSeldomSampledAndLosesNeitherUptimeNorTraffic() {
        backends = 1_000;
        runs(Duration.ofMinutes(1));
        samples = 0;

        runs(Duration.ofMinutes(8));

        assertThat(samples).isBetween(15, 20);
        assertThat(history.traffic("www").orElseThrow().requests()).isBetween(50L, 70L);

        condition = Condition.DOWN;
        log.emit(Event.warn("backend_down"));
        runs(Duration.ofMinutes(1));

        assertThat(history.ofService("www").day().orElseThrow()).isBetween(89.0, 91.0);
    }

    @Test
    void aFaultThatAnUpdateWouldCauseIsAnIncidentOnlyIfItLasts() {
        Instant began = Instant.EPOCH;
        List<Cause> copy = List.of(Cause.ofService(CauseKind.BACKEND, "shop", "a copy is down", "", "")
                .began(began));
        RedeployAlertSuppression suppression =
                new RedeployAlertSuppression(Set.of("shop"), Set.of("shop"), Set.of("backend shop"));
        OpenIncidents open = new OpenIncidents(List.of(), began, began);

        open.see(copy, suppression, began);
        open.see(copy, suppression, began.plusSeconds(100));
        assertThat(open.lasting()).isEmpty();

        open.see(copy, suppression, began.plusSeconds(120));
        assertThat(open.lasting()).extracting(Incident::began).containsExactly(began);
    }
}
