package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.ClientResponse;
import org.bolabaden.outrider.endtoend.rig.Crowd;
import org.bolabaden.outrider.endtoend.rig.Daemon;
import org.bolabaden.outrider.endtoend.rig.FaultTrial;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.GeneratedFault;
import org.bolabaden.outrider.endtoend.rig.OverviewLog;
import org.bolabaden.outrider.endtoend.rig.SlowLink;
import org.bolabaden.outrider.endtoend.rig.WatchedFleet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The oracle's rule on verdicts, with its limits of time. It needs a machine that does nothing else. */
class LongVerdicts {
    private static final Duration LIMIT = Duration.ofSeconds(10);
    // docs/reference/labels.md#what-probes-miss: clients who give up look like long polls, or like one who has left.
    private static final Duration LIMIT_FOR_INNER_PAGES_THAT_HANG = Duration.ofSeconds(30);
    private static final Duration WATCHED_PAST_THE_LIMIT = Duration.ofSeconds(10);
    private static final Duration LOAD_TIME = Duration.ofMinutes(2);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @Test
    @EnabledIfSystemProperty(named = "outrider.verdicts.faults", matches = "[1-9]\\d*")
    void tenSecondsAfterAFaultAllIsWellMeansThatClientsAreServed() throws IOException {
        List<String> late = new ArrayList<>();
        try (WatchedFleet watched = new WatchedFleet(directory)) {
            // The same backends fail again and again, and damping would rightly hold them for minutes.
            watched.fleet().nodes().forEach(node -> node.outrider().set("health_checks", "{flap: off}"));
            watched.fleet().start();
            watched.awaitWell();
            GeneratedFault.of(Long.getLong("outrider.verdicts.seed", 1), Integer.getInteger("outrider.verdicts.faults"))
                    .stream()
                    .filter(fault -> fault.toString().matches(System.getProperty("outrider.verdicts.only", "") + ".*"))
                    .forEach(fault -> tried(watched, fault).ifPresent(untruth -> late.add(fault + ": " + untruth)));
        }
        assertThat(late).isEmpty();
    }

    private static Optional<FaultTrial.Untruth> tried(WatchedFleet watched, GeneratedFault fault) {
        Duration limit = fault.kind() == GeneratedFault.Kind.INNER_PAGES_HANG ? LIMIT_FOR_INNER_PAGES_THAT_HANG : LIMIT;
        Duration watchedFor = limit.plus(WATCHED_PAST_THE_LIMIT);
        try (FaultTrial trial = new FaultTrial(watched, fault)) {
            await().atMost(watchedFor.plus(Daemon.TIMEOUT))
                    .until(() -> trial.age().compareTo(watchedFor) > 0);
            Optional<FaultTrial.Untruth> last = trial.lastUntruth();
            System.out.printf(
                    "%-56s untrue until %4.1f s   %s%n",
                    fault,
                    last.map(one -> one.afterTheFault().toMillis() / 1000.0).orElse(0.0),
                    trial.headlines());
            return last.filter(untruth -> untruth.afterTheFault().compareTo(limit) > 0);
        }
    }

    /**
     * The round trips between the nodes take 100, 200 and 300 ms. Two minutes with clients alternate with two without.
     */
    @Test
    @EnabledIfSystemProperty(named = "outrider.verdicts.minutes", matches = "[1-9]\\d*")
    void withoutAFaultThereIsNoAlertOnSlowLinks() throws IOException {
        try (WatchedFleet watched = new WatchedFleet(directory)) {
            Fleet fleet = watched.fleet();
            SlowLink.insert(fleet, fleet.node(2), Duration.ofMillis(50));
            SlowLink.insert(fleet, fleet.node(3), Duration.ofMillis(100));
            fleet.start();
            watched.awaitWell();
            Map<FleetNode, Integer> logged = new HashMap<>();
            Map<FleetNode, OverviewLog> overviews = new LinkedHashMap<>();
            for (FleetNode node : fleet.nodes()) {
                logged.put(node, node.outrider().log().length());
                overviews.put(node, new OverviewLog(node));
            }

            List<Crowd.Seen> requests = request(watched, Duration.ofMinutes(Long.getLong("outrider.verdicts.minutes")));

            overviews.values().forEach(OverviewLog::close);
            List<String> alerts = fleet.nodes().stream()
                    .flatMap(node -> Stream.concat(
                                    overviews.get(node).alerts().values().stream()
                                            .map(JsonNode::toString),
                                    node.outrider()
                                            .log()
                                            .substring(logged.get(node))
                                            .lines()
                                            .filter(line -> line.matches(".*\"level\":\"(warn|error)\".*")))
                            .map(alert -> node + ": " + alert))
                    .distinct()
                    .toList();
            List<ClientResponse> failed = requests.stream()
                    .map(Crowd.Seen::response)
                    .filter(response -> response.status() != 200)
                    .toList();
            System.out.printf("%d alarms; %d of %d visits failed%n", alerts.size(), failed.size(), requests.size());
            assertThat(alerts).isEmpty();
            assertThat(failed).isEmpty();
        }
    }

    private static List<Crowd.Seen> request(WatchedFleet watched, Duration time) {
        long began = System.nanoTime();
        long end = began + time.toNanos();
        List<Crowd> all = new ArrayList<>();
        while (System.nanoTime() < end) {
            List<Crowd> crowds = watched.fleet().nodes().stream()
                    .map(node -> watched.crowdAt(node, Duration.ofSeconds(1), Duration.ofSeconds(10)))
                    .toList();
            all.addAll(crowds);
            passUntil(Math.min(end, System.nanoTime() + LOAD_TIME.toNanos()));
            crowds.forEach(Crowd::close);
            passUntil(Math.min(end, System.nanoTime() + LOAD_TIME.toNanos()));
        }
        return all.stream().flatMap(crowd -> crowd.since(began).stream()).toList();
    }

    private static void passUntil(long nanos) {
        while (System.nanoTime() < nanos) {
            LockSupport.parkNanos(nanos - System.nanoTime());
        }
    }
}
