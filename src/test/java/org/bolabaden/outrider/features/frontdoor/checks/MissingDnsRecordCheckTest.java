package org.bolabaden.outrider.features.frontdoor.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.bolabaden.outrider.support.events.SiteRequestPathFault;
import org.bolabaden.outrider.support.names.HostName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The resolver's messages are those of glibc, as the JDK passes them on. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class MissingDnsRecordCheckTest {

    private static final String NODE = "198.51.100.1";

    private final Set<String> zone = ConcurrentHashMap.newKeySet();
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private final AtomicInteger changes = new AtomicInteger();
    private MissingDnsRecordCheck lookups =
            new MissingDnsRecordCheck(this::resolve, Runnable::run, changes::incrementAndGet);

    private List<InetAddress> resolve(String host) throws UnknownHostException {
        asked.add(host);
        if (host.startsWith("moved")) {
            return List.of(InetAddress.ofLiteral("198.51.100.1"), InetAddress.ofLiteral("203.0.113.9"));
        }
        if (zone.contains(host)) {
            return List.of(InetAddress.ofLiteral("198.51.100.1"));
        }
        throw new UnknownHostException(host
                + (host.startsWith("silent")
                        ? ": Temporary failure in name resolution"
                        : ": Name or service not known"));
    }

    private void awaitMissing(Set<String> served, String... missing) {
        await().pollInSameThread().untilAsserted(() -> {
            lookups.follow(served);
            assertThat(lookups.faults(NODE::equals))
                    .extracting(SiteRequestPathFault::host)
                    .containsExactly(missing);
        });
    }

    @Test
    void onlyANameThatIsMissingBesideKnownOnesIsAFaultAndIsAskedAgain() {
        Set<String> served = Set.of("wiki.example.org", "shop.example.org", "silent.example.org", "nas.home.arpa");
        zone.add("wiki.example.org");

        awaitMissing(served, "shop.example.org");
        zone.add("shop.example.org");
        awaitMissing(served);

        assertThat(asked).containsOnlyOnce("wiki.example.org", "silent.example.org", "nas.home.arpa");
    }

    @Test
    void anAddressIsStrayOnlyBesideOtherNamesOfItsDomain() throws InterruptedException {
        zone.add("wiki.example.org");
        lookups.ask("moved.example.org", Duration.ofSeconds(1));
        assertThat(lookups.strayAddresses("moved.example.org")).isEmpty();

        lookups.ask("wiki.example.org", Duration.ofSeconds(1));
        assertThat(lookups.strayAddresses("moved.example.org")).containsExactly("203.0.113.9");
        assertThat(lookups.strayAddresses("wiki.example.org")).isEmpty();
    }

    @Test
    void anOperatorsQuestionsShareOneLookupAndMakeNoFault() throws InterruptedException {
        zone.add("wiki.example.org");

        assertThat(lookups.ask("wiki.example.org", Duration.ofSeconds(1)).addresses())
                .containsExactly("198.51.100.1");
        assertThat(lookups.ask("typo.example.org", Duration.ofSeconds(1)).denied())
                .isTrue();
        assertThat(lookups.ask("typo.example.org", Duration.ofSeconds(1)).denied())
                .isTrue();

        assertThat(asked).containsExactly("wiki.example.org", "typo.example.org");
        assertThat(lookups.faults(NODE::equals)).isEmpty();
    }

    private final Map<String, String> records =
            new ConcurrentHashMap<>(Map.of("shop.example.org", NODE, "wiki.example.net", NODE));
    private final Set<String> both = Set.copyOf(records.keySet());

    /**
     * Follows both names, whose records are addresses or the resolver's errors, until each has been looked up again.
     */
    private void followRecords() {
        lookups = new MissingDnsRecordCheck(
                host -> {
                    asked.add(host);
                    String record = records.getOrDefault(host, "Name or service not known");
                    return List.of(HostName.literal(record).orElseThrow(() -> new UnknownHostException(record)));
                },
                Runnable::run,
                changes::incrementAndGet,
                Duration.ofMillis(200));
        awaitLookups(4);
    }

    private void awaitLookups(int count) {
        asked.clear();
        await().pollInSameThread().until(() -> {
            lookups.follow(both);
            return asked.size() >= count;
        });
    }

    @Test
    void aLostRecordIsAnOutageThatASilentResolverDoesNotEnd() {
        followRecords();

        records.remove("shop.example.org");
        awaitMissing(both, "shop.example.org");
        records.replaceAll((_, _) -> "Temporary failure in name resolution");
        records.put("shop.example.org", "Temporary failure in name resolution");
        await().pollInSameThread().until(() -> {
            awaitLookups(1);
            return asked.contains("shop.example.org");
        });

        assertThat(lookups.faults(NODE::equals))
                .singleElement()
                .matches(fault -> fault.fault().outage());
        records.put("shop.example.org", NODE);
        awaitMissing(both);
    }

    @ParameterizedTest
    @CsvSource({"3,3", "4,1"})
    void aFewLostRecordsAreOutagesOfTheirOwnAndManyAreOne(int lost, int causes) {
        List<String> names = IntStream.rangeClosed(0, lost)
                .mapToObj("site%d.example.org"::formatted)
                .toList();
        Set<String> served = Set.copyOf(names);
        lookups = new MissingDnsRecordCheck(this::resolve, Runnable::run, () -> {}, Duration.ofMillis(200));
        zone.addAll(names);
        await().pollInSameThread().until(() -> {
            lookups.follow(served);
            return asked.containsAll(names);
        });

        zone.retainAll(Set.of(names.getLast()));
        awaitMissing(served, names.subList(0, lost).toArray(String[]::new));

        assertThat(lookups.faults(NODE::equals).stream()
                        .map(SiteRequestPathFault::fault)
                        .distinct())
                .hasSize(causes);
    }

    @Test
    void theVerdictHearsAtOnceThatARecordIsLostAndThatItIsBack() {
        followRecords();
        assertThat(changes).hasValue(0);

        records.remove("shop.example.org");
        awaitMissing(both, "shop.example.org");
        assertThat(changes).hasValue(1);

        records.put("shop.example.org", NODE);
        awaitMissing(both);
        assertThat(changes).hasValue(2);
    }

    @Test
    void aRecordThatIsLostAgainIsNoticedBeforeTheNodesNextTurn() {
        Set<String> served = Set.of("wiki.example.org", "shop.example.org");
        lookups = new MissingDnsRecordCheck(this::resolve, Runnable::run, () -> {}, Duration.ofDays(1));
        zone.addAll(served);
        await().pollInSameThread().until(() -> {
            lookups.follow(served);
            return asked.size() == 2;
        });
        zone.remove("shop.example.org");
        await().until(() ->
                lookups.ask("shop.example.org", Duration.ofSeconds(1)).denied());
        zone.add("shop.example.org");
        await().pollInSameThread().until(() -> {
            lookups.follow(served);
            return lookups.ask("shop.example.org", Duration.ofSeconds(1))
                    .addresses()
                    .contains(NODE);
        });

        zone.remove("shop.example.org");

        awaitMissing(served, "shop.example.org");
        assertThat(asked).containsOnlyOnce("wiki.example.org");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Temporary failure in name resolution", "Name or service not known"})
    void aResolverThatFailsForAllNamesIsNoFaultAtFirst(String error) {
        followRecords();

        records.replaceAll((_, _) -> error);
        awaitLookups(4);

        assertThat(lookups.faults(NODE::equals)).isEmpty();
    }

    @Test
    void aRecordThatLeavesTheFleetIsAWarningAndOneThatWasNeverANodesIsNot() {
        records.put("wiki.example.net", "203.0.113.1");
        followRecords();

        records.replaceAll((_, _) -> "203.0.113.2");
        awaitLookups(4);

        assertThat(lookups.faults(NODE::equals))
                .singleElement()
                .matches(fault -> fault.host().equals("shop.example.org")
                        && !fault.fault().outage());
        records.put("shop.example.org", NODE);
        awaitMissing(both);
    }
}
