package org.bolabaden.outrider.report.siteprobes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.bolabaden.outrider.support.cause.SiteRequestPathFault;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The resolver's messages are those of glibc, as the JDK passes them on. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class MissingDnsRecordCheckTest {

    private final Set<String> zone = ConcurrentHashMap.newKeySet();
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private final MissingDnsRecordCheck lookups = new MissingDnsRecordCheck(this::resolve, Runnable::run);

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
        await().atMost(Duration.ofMinutes(1)).pollInSameThread().untilAsserted(() -> {
            lookups.follow(served);
            assertThat(lookups.faults()).extracting(SiteRequestPathFault::host).containsExactly(missing);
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
        assertThat(lookups.faults()).isEmpty();
    }
}
