package org.bolabaden.outrider.damage.sites;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.FleetPhone;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Visit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Seeded rounds of damage, each to a site of its own, so that they overlap. Every second site has no visitor. */
class LongOutages {
    private static final long SEED = Long.getLong("outrider.outages.seed", 1);
    private static final int ROUNDS = Integer.getInteger("outrider.outages.rounds", 56);
    // Long enough for the plain monitor's third failure, and for an all-clear that only silence has caused.
    private static final int SECONDS_BROKEN = 200;
    private static final int SECONDS_VISITED = 50;
    private static final int SECONDS_FOR_THE_ALL_CLEAR = 90;

    private final Map<Round, Instant> began = new ConcurrentHashMap<>();
    private final Map<Round, Instant> mended = new ConcurrentHashMap<>();

    private record Round(
            Site site,
            Set<SiteFleet.Trait> traits,
            Breakdown breakdown,
            boolean visited,
            FleetNode entry,
            int afterSeconds) {
        @Override
        public String toString() {
            return "%s of %s%s %s on %s, %s"
                    .formatted(
                            breakdown,
                            site.host(),
                            site.page().path(),
                            traits,
                            site.copies().getFirst().node,
                            visited ? "visited at " + entry : "unvisited");
        }
    }

    @Test
    void everyOutageReachesThePhoneOnceAndInTime(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws IOException {
        try (SiteFleet fleet = new SiteFleet(directory)) {
            Random random = new Random(SEED);
            List<Round> rounds = IntStream.range(0, ROUNDS)
                    .mapToObj(number -> draw(fleet, number, random))
                    .toList();
            // Each node keeps a healthy site, or the rounds would add up to the failure of a host.
            fleet.fleet
                    .nodes()
                    .forEach(node -> fleet.add(Visit.of(Sites.url("healthy-" + node)), Breakdown.nginx("/"), Set.of()));
            fleet.start(SEED);
            Instant start = Instant.now();
            Time.together(rounds, round -> run(fleet, round));

            List<FleetPhone.Received> messages = fleet.phone.since(start, "error");
            messages.forEach(System.out::println);
            List<Outage> told =
                    rounds.stream().map(round -> byOutrider(round, messages)).toList();
            List<String> stray = messages.stream()
                    .flatMap(message -> message.text().lines())
                    .filter(line -> line.matches("[✖•].*")
                            && rounds.stream()
                                    .noneMatch(
                                            round -> line.contains(round.site().host())))
                    .toList();
            System.out.printf("Seed %d, %d rounds, %d alarms about anything else%n", SEED, ROUNDS, stray.size());
            print("Outrider", told);
            print(
                    "Plain monitor",
                    rounds.stream()
                            .map(round -> byMonitor(round, fleet.monitors.get(round.site())))
                            .toList());

            assertThat(told).flatExtracting(Outage::flaws).isEmpty();
            assertThat(stray).isEmpty();
        }
    }

    private static Round draw(SiteFleet fleet, int number, Random random) {
        String page = random.nextBoolean() ? "/" : "/login";
        Set<SiteFleet.Trait> traits = Stream.of(SiteFleet.Trait.PASSWORD, SiteFleet.Trait.HEALTH_CHECK)
                .filter(_ -> random.nextInt(3) == 0)
                .collect(Collectors.toSet());
        Site site = fleet.add(
                Visit.of("https://site%d.example.org%s".formatted(number + 1, page)), Breakdown.nginx(page), traits);
        return new Round(
                site,
                traits,
                Breakdown.values()[number / 2 % Breakdown.values().length],
                number % 2 == 0,
                fleet.node(random.nextInt(3)),
                random.nextInt(2 * ROUNDS));
    }

    /** The visitor gives up long before the site is mended. */
    private void run(SiteFleet fleet, Round round) {
        Copy copy = round.site().copies().getFirst();
        Time.pass(round.afterSeconds());
        fleet.visiting(round.entry(), round.visited() ? List.of(round.site().page()) : List.of(), () -> {
            Time.pass(10);
            began.put(round, Instant.now());
            round.breakdown().begin.accept(copy);
            Time.pass(SECONDS_VISITED);
        });
        Time.pass(SECONDS_BROKEN - SECONDS_VISITED);
        mended.put(round, Instant.now());
        round.breakdown().mend.accept(copy);
        Time.pass(SECONDS_FOR_THE_ALL_CLEAR);
    }

    private Outage byOutrider(Round round, List<FleetPhone.Received> messages) {
        String host = round.site().host();
        Outage outage = new Outage(
                round.visited(),
                began.get(round),
                mended.get(round),
                messages.stream()
                        .filter(message -> message.reports(host))
                        .map(FleetPhone.Received::at)
                        .toList(),
                messages.stream()
                        .filter(message -> message.clears(host))
                        .map(FleetPhone.Received::at)
                        .toList());
        System.out.printf(
                "%s %s: %s %s%n",
                outage.began(),
                round,
                outage.delay().map(delay -> delay.toSeconds() + " s").orElse("never"),
                outage.flaws());
        return outage;
    }

    private Outage byMonitor(Round round, PlainMonitor monitor) {
        return new Outage(round.visited(), began.get(round), mended.get(round), monitor.alarms, monitor.allClears);
    }

    private static void print(String watcher, List<Outage> all) {
        all.stream().collect(Collectors.partitioningBy(Outage::visited)).forEach((visited, outages) -> {
            List<Long> delays = outages.stream()
                    .flatMap(outage -> outage.delay().stream())
                    .map(Duration::toSeconds)
                    .sorted()
                    .toList();
            System.out.printf(
                    "%s, %d outages %s visitors: %s%s%n",
                    watcher,
                    outages.size(),
                    visited ? "with" : "without",
                    Stream.of(Outage.Flaw.values())
                            .map(flaw -> flaw + " "
                                    + outages.stream()
                                            .filter(outage -> outage.has(flaw))
                                            .count())
                            .toList(),
                    delays.isEmpty()
                            ? ""
                            : ", median %d s, longest %d s".formatted(delays.get(delays.size() / 2), delays.getLast()));
        });
    }
}
