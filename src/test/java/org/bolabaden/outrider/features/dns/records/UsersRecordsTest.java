package org.bolabaden.outrider.features.dns.records;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.settings.DnsSettings.RecordType;
import org.bolabaden.outrider.features.dns.records.RecordSetPlan.State;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What node1, with {@code adopt: true} and a TTL of 60, does at a name whose records the user has made. */
class UsersRecordsTest {
    private static final String OWN = "203.0.113.1";
    private static final DesiredRecord PRESENT = new DesiredRecord.Present(InetAddress.ofLiteral(OWN));
    private static final DesiredRecord DRAINED =
            new DesiredRecord.Withdrawn(Optional.of(InetAddress.ofLiteral(OWN)), "this node is drained");

    private boolean wantsProxy;

    private static ZoneRecord record(String address, int ttl, boolean proxied, String comment) {
        InetAddress ip = InetAddress.ofLiteral(address);
        return new ZoneRecord(
                address,
                new RecordKey("example.org", RecordType.of(ip)),
                ip,
                ttl,
                proxied,
                RecordOwnerComment.read(comment));
    }

    private RecordSetPlan plan(DesiredRecord desired, ZoneRecord... observed) {
        DesiredRecords wanted = new DesiredRecords(
                "node1", Map.of(new RecordKey("example.org", RecordType.A), desired), 60, wantsProxy, true, Set.of());
        return new DuplicateNodeNameResolver()
                .plan(wanted, List.of(observed), Instant.EPOCH, Duration.ofMinutes(1))
                .getFirst();
    }

    private ZoneRecord written(ZoneRecord... observed) {
        return plan(PRESENT, observed).changes().getFirst().record();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anAdoptedRecordKeepsItsSettingsAlsoAfterwards(boolean proxied) {
        ZoneRecord adopted = written(record(OWN, 3600, proxied, "leaving in May"));

        assertThat(adopted).isEqualTo(record(OWN, 3600, proxied, "outrider node=node1 preserve leaving in May"));
        assertThat(plan(PRESENT, adopted).state()).isEqualTo(State.PUBLISHED);
    }

    @Test
    void theProxyIsStillSwitchedOnWhereWatcherYamlAsksForIt() {
        wantsProxy = true;

        assertThat(written(record(OWN, 300, false, "")).proxied()).isTrue();
    }

    @Test
    void aCommentWithoutRoomForTheMarkIsNotCut() {
        RecordSetPlan plan = plan(PRESENT, record(OWN, 300, false, "x".repeat(70)));

        assertThat(plan.changes()).isEmpty();
        assertThat(plan.reason()).contains("shorten it by 7 characters");
    }

    @ParameterizedTest
    @ValueSource(strings = {"203.0.113.2", "2001:db8::2"})
    void aNewRecordIsProxiedLikeAnotherNodesAdoptedOne(String other) {
        ZoneRecord added = written(record(other, 1, true, "outrider node=node2 preserve"));

        assertThat(added.proxied()).isTrue();
        assertThat(added.mark().preserve()).isTrue();
    }

    @Test
    void anOpenRecordFromBeforeTheAdoptionGetsTheProxy() {
        assertThat(written(
                                record(OWN, 60, false, "outrider node=node1"),
                                record("203.0.113.2", 1, true, "outrider node=node2 preserve"))
                        .proxied())
                .isTrue();
    }

    @Test
    void theSettingsSurviveARestartWithAnotherAddress() {
        ZoneRecord added = written(record("203.0.113.9", 1, true, "outrider node=node1 preserve at home"));

        assertThat(added.proxied()).isTrue();
        assertThat(added.mark().text()).isEqualTo("outrider node=node1 preserve at home");
    }

    @Test
    void theLastProxiedRecordIsNotWithdrawn() {
        RecordSetPlan plan = plan(
                DRAINED,
                record(OWN, 1, true, "outrider node=node1 preserve"),
                record("203.0.113.2", 60, false, "outrider node=node2"));

        assertThat(plan.changes()).isEmpty();
        assertThat(plan.reason()).contains("the last proxied record");
    }

    @ParameterizedTest
    @ValueSource(strings = {"198.51.100.80", "2001:db8::80"})
    void aNameThatLeadsOutOfTheFleetGetsNoRecord(String outside) {
        ZoneRecord theirs = record(outside, 300, false, "the hoster");

        assertThat(plan(PRESENT, theirs).state()).isEqualTo(State.REFUSED);
        assertThat(plan(PRESENT, theirs).reason()).contains(theirs.address().getHostAddress(), "out of dns.names");
        assertThat(plan(DRAINED, theirs).changes()).isEmpty();
    }

    @Test
    void aNameThatAlsoLeadsElsewhereIsAdoptedAndNeverLeftToTheOtherMachineAlone() {
        ZoneRecord theirs = record("198.51.100.80", 300, false, "");
        ZoneRecord adopted = written(record(OWN, 300, false, ""), theirs);

        assertThat(plan(PRESENT, adopted, theirs).reason()).contains("also resolves to 198.51.100.80");
        assertThat(plan(DRAINED, adopted, theirs).state()).isEqualTo(State.LAST);
    }
}
