package org.bolabaden.outrider.features.fleet.peers;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.features.fleet.discovery.routes.CopyUnreadyReason;
import org.bolabaden.outrider.features.fleet.discovery.routes.RouteHealthReport;
import org.bolabaden.outrider.features.fleet.discovery.routes.RouteHealthReport.Unready;
import org.bolabaden.outrider.features.fleet.docker.ContainerConditions;
import org.bolabaden.outrider.features.fleet.docker.ContainerConditions.Update;
import org.bolabaden.outrider.features.fleet.docker.ContainerUpdateAnnouncement;
import org.bolabaden.outrider.features.fleet.docker.ContainerUpdatePhase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The list {@code vouched}, which nodes of different releases exchange. */
class RouteHealthEntriesTest {
    private static final String SHOP = "shop.example.org shop@docker";
    private static final int ROUNDS = 500;
    private static final List<String> WORDS =
            List.of("shop", "closed", "starting", "stopping", "one_off", "one_replica", "full", "update", "7");
    private static final List<String> PIECES = Stream.concat(
                    WORDS.stream(),
                    Stream.of(
                            " ",
                            " ",
                            ":",
                            "\n",
                            "\u00e4",
                            "0",
                            "-1",
                            "9".repeat(19),
                            "full:",
                            ":paused ",
                            ":looping ",
                            ":update ",
                            ":update started ",
                            ":update under_way 12 ",
                            SHOP))
            .toList();

    @Test
    void eachFormIsTheOneThatEarlierReleasesReadAndWrite() {
        List<String> entries = List.of(
                ":looping worker",
                ":paused db",
                ":update under_way 1799500000 shop@docker shop.example.org",
                "full:shop.example.org",
                SHOP,
                SHOP + " closed",
                SHOP + " one_off",
                SHOP + " one_replica",
                SHOP + " starting",
                SHOP + " stopping");
        Update update = new Update(
                new ContainerUpdateAnnouncement(ContainerUpdatePhase.UNDER_WAY, 1_799_500_000),
                "shop@docker shop.example.org");
        RouteHealthReport report = new RouteHealthReport(
                Set.of(SHOP),
                Set.of(SHOP),
                Stream.of(CopyUnreadyReason.values())
                        .map(reason -> new Unready(SHOP, reason))
                        .collect(Collectors.toSet()),
                Set.of(new ServiceName("shop.example.org")),
                new ContainerConditions(Set.of(update), Set.of("db"), Set.of("worker")));

        assertThat(RouteHealthEntries.write(report)).isEqualTo(entries);
        assertThat(RouteHealthEntries.read(entries)).isEqualTo(report);
    }

    @ParameterizedTest
    @ValueSource(strings = {SHOP + " asleep", ":update pulling 1 shop@docker", ":frozen db", "full:a b", ""})
    void aLaterReleasesEntrySaysNothingOfARouteAndIsPassedOn(String entry) {
        RouteHealthReport report = RouteHealthEntries.read(List.of(entry));

        assertThat(report).isEqualTo(RouteHealthReport.ofChecks(Set.of(entry), Set.of(), Set.of()));
        assertThat(RouteHealthEntries.write(report)).containsExactly(entry);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aReportArrivesAsItWasSentWhateverItsNamesAre(long seed) {
        Random random = new Random(seed);
        Supplier<String> word = () -> pick(random, WORDS);
        Supplier<String> route = () -> word.get() + ".example.org " + word.get() + " " + word.get() + "@file";
        Supplier<Update> update = () -> new Update(
                new ContainerUpdateAnnouncement(
                        pick(random, List.of(ContainerUpdatePhase.values())), random.nextLong(1L << 40)),
                word.get() + " " + (random.nextBoolean() ? word.get() : ""));
        for (int round = 0; round < ROUNDS; round++) {
            RouteHealthReport report = new RouteHealthReport(
                    some(random, route),
                    some(random, route),
                    some(random, () -> new Unready(route.get(), pick(random, List.of(CopyUnreadyReason.values())))),
                    some(random, () -> new ServiceName(word.get())),
                    new ContainerConditions(some(random, update), some(random, word), some(random, word)));

            assertThat(RouteHealthEntries.read(RouteHealthEntries.write(report)))
                    .isEqualTo(report);
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void anyEntriesAreWrittenAsTheyWereRead(long seed) {
        Random random = new Random(seed);
        Supplier<String> entry = () -> Stream.generate(() -> pick(random, PIECES))
                .limit(random.nextInt(6))
                .collect(Collectors.joining());
        for (int round = 0; round < ROUNDS; round++) {
            List<String> entries = some(random, entry).stream().sorted().toList();

            assertThat(RouteHealthEntries.write(RouteHealthEntries.read(entries)))
                    .isEqualTo(entries);
        }
    }

    static LongStream seeds() {
        return LongStream.rangeClosed(1, 5);
    }

    private static <T> T pick(Random random, List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private static <T> Set<T> some(Random random, Supplier<T> one) {
        return Stream.generate(one).limit(random.nextInt(8)).collect(Collectors.toSet());
    }
}
