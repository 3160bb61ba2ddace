package org.bolabaden.outrider.damage.sites;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.FleetPhone;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Seeded interruptions of 5 s to five minutes, all at once on two nodes. The plain monitor says which of them need an
 * alert.
 */
class LongOutages {
    private static final long SEED = Long.getLong("outrider.outages.seed", 1);
    private static final int ROUNDS = Integer.getInteger("outrider.outages.rounds", 40);
    private static final List<Breakdown> KINDS = Stream.of(Breakdown.values())
            .filter(kind -> kind.name().matches(System.getProperty("outrider.outages.kinds", ".*")))
            .toList();
    private static final List<String> REMEDIES = List.of(
            "docker logs site", "has removed it", "removed by a prune", "its middleware site", "in DNS any more");

    @Test
    void alertsAreNoWorseThanThoseOfAPlainMonitor(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws IOException {
        try (SiteFleet fleet = new SiteFleet(directory, 2, "")) {
            Random random = new Random(SEED);
            List<Interruption> rounds = Stream.generate(() -> Interruption.draw(fleet, KINDS, 300, random))
                    .limit(ROUNDS)
                    .toList();
            fleet.addHealthySites();
            fleet.start(SEED);
            Instant start = Instant.now();
            List<Outage> outages = new CopyOnWriteArrayList<>();

            Time.together(rounds, round -> outages.add(round.run(fleet)));

            List<FleetPhone.Received> messages = fleet.phone.since(start, "error");
            messages.forEach(System.out::println);
            judge(outages);
            assertThat(messages.stream()
                            .flatMap(message -> message.text().lines())
                            .filter(line -> line.matches("[✖•].*")))
                    .allMatch(line -> rounds.stream()
                            .anyMatch(round -> line.contains(round.site().host())))
                    .allMatch(line -> REMEDIES.stream().anyMatch(line::contains));
        }
    }

    private static void judge(List<Outage> outages) {
        List<Outage> reported = outages.stream()
                .filter(outage -> outage.monitorsDelay().isPresent())
                .toList();
        assertThat(reported).as("the outages that the monitor reports").isNotEmpty();
        long own = median(reported, Outage::delay);
        long monitors = median(reported, Outage::monitorsDelay);
        System.out.printf(
                "Seed %d: the monitor reports %d of %d, after a median of %d s, and Outrider after %d s%n",
                SEED, reported.size(), ROUNDS, monitors, own);
        assertThat(outages).flatExtracting(Outage::flaws).isEmpty();
        assertThat(own).isLessThanOrEqualTo(monitors);
    }

    private static long median(List<Outage> outages, Function<Outage, Optional<Long>> delay) {
        return outages.stream()
                .map(outage -> delay.apply(outage).orElse(Long.MAX_VALUE))
                .sorted()
                .toList()
                .get(outages.size() / 2);
    }
}
