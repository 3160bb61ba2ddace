package org.bolabaden.outrider.features.dns.records;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.settings.DnsSettings.RecordType;
import org.junit.jupiter.api.Test;

/** Machines that are all called node1 look at one zone, once a minute. */
class DuplicateNodeNameResolverTest {
    private static final RecordKey WWW = new RecordKey("www.example.org", RecordType.A);
    private static final Duration WAIT = Duration.ofSeconds(90);

    private final List<ZoneRecord> zone = new ArrayList<>();
    private Instant now = Instant.parse("2026-11-28T10:00:00Z");

    private final class Machine {
        private final DuplicateNodeNameResolver memory = new DuplicateNodeNameResolver();
        private DesiredRecord desired;

        Machine(String address) {
            desired = new DesiredRecord.Present(InetAddress.ofLiteral(address));
        }

        Machine drained(Optional<String> address) {
            desired = new DesiredRecord.Withdrawn(address.map(InetAddress::ofLiteral), "this node is drained");
            return this;
        }

        /** Changes the zone until there is nothing to change, and returns the last plan. */
        RecordSetPlan look() {
            for (int reading = 0; reading < 10; reading++) {
                DesiredRecords wanted = new DesiredRecords("node1", Map.of(WWW, desired), 60, false, false, Set.of());
                RecordSetPlan plan =
                        memory.plan(wanted, List.copyOf(zone), now, WAIT).getFirst();
                if (plan.changes().isEmpty()) {
                    return plan;
                }
                plan.changes().forEach(DuplicateNodeNameResolverTest.this::apply);
            }
            throw new AssertionError("the zone does not come to rest: " + zone);
        }
    }

    private void apply(ZoneChange change) {
        zone.remove(change instanceof ZoneChange.Update update ? update.before() : change.record());
        if (!(change instanceof ZoneChange.Delete)) {
            zone.add(change.record());
        }
    }

    private List<String> addresses() {
        return zone.stream().map(record -> record.address().getHostAddress()).toList();
    }

    private void minutes(int count, Runnable each) {
        for (int minute = 0; minute < count; minute++) {
            now = now.plusSeconds(60);
            each.run();
        }
    }

    @Test
    void twoLivingMachinesKeepTheirRecordsAndBothSaySo() {
        Machine original = new Machine("203.0.113.1");
        Machine clone = new Machine("203.0.113.2");
        original.look();
        List<String> reasons = new ArrayList<>();

        minutes(
                30,
                () -> List.of(clone, original).forEach(machine -> {
                    reasons.add(machine.look().reason());
                    assertThat(addresses()).containsExactlyInAnyOrder("203.0.113.1", "203.0.113.2");
                }));

        assertThat(reasons.stream().skip(2)).allMatch(reason -> reason.startsWith("two machines are called node1"));
    }

    @Test
    void aDrainedCloneWithdrawsItsOwnRecordAlone() {
        zone.add(new ZoneRecord(
                "2", WWW, InetAddress.ofLiteral("203.0.113.9"), 60, false, RecordOwnerComment.of("node2")));
        Machine original = new Machine("203.0.113.1");
        Machine clone = new Machine("203.0.113.2");
        original.look();
        clone.look();

        clone.drained(Optional.of("203.0.113.2"));

        minutes(10, () -> {
            clone.look();
            assertThat(addresses()).containsExactlyInAnyOrder("203.0.113.1", "203.0.113.9");
            original.look();
        });
    }

    @Test
    void afterARebootTheNewAddressIsThereAtOnceAndTheOldGoesAfterTwoLooks() {
        new Machine("203.0.113.1").look();
        Machine rebooted = new Machine("203.0.113.2");

        rebooted.look();
        assertThat(addresses()).contains("203.0.113.2");

        minutes(2, rebooted::look);
        assertThat(addresses()).containsExactly("203.0.113.2");
        assertThat(rebooted.look().state()).isEqualTo(RecordSetPlan.State.PUBLISHED);
    }

    @Test
    void anAddressThatChangesWhileTheMachineRunsIsReplacedAtOnce() {
        Machine machine = new Machine("203.0.113.1");
        machine.look();

        machine.desired = new DesiredRecord.Present(InetAddress.ofLiteral("203.0.113.2"));
        machine.look();

        assertThat(addresses()).containsExactly("203.0.113.2");
    }

    @Test
    void theLastRecordOfANameIsNeverRemoved() {
        new Machine("203.0.113.1").look();

        minutes(10, new Machine("203.0.113.2").drained(Optional.empty())::look);

        assertThat(addresses()).containsExactly("203.0.113.1");
    }
}
