package org.bolabaden.outrider.features.dns.records;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.bolabaden.outrider.core.config.settings.DnsSettings.RecordType;
import org.bolabaden.outrider.features.dns.records.RecordSetPlan.State;
import org.bolabaden.outrider.features.dns.records.ZoneChange.Purpose;
import org.bolabaden.outrider.support.names.PublicAddressClassifier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules one by one, beside the properties of them all. */
class RulesTest {
    private static final RecordKey KEY = new RecordKey("www.example.org", RecordType.A);
    private static final InetAddress OURS = InetAddress.ofLiteral("203.0.113.1");

    private static ZoneRecord record(String id, String address, RecordOwnerComment mark) {
        return new ZoneRecord(id, KEY, InetAddress.ofLiteral(address), 60, false, mark);
    }

    private static RecordSetPlan plan(DesiredRecord desired, boolean adopt, ZoneRecord... observed) {
        return ZonePlanner.plan(
                        new DesiredRecords("node1", Map.of(KEY, desired), 60, false, adopt, Set.of()),
                        List.of(observed))
                .getFirst();
    }

    private static final DesiredRecord PRESENT = new DesiredRecord.Present(OURS);
    private static final DesiredRecord WITHDRAWN =
            new DesiredRecord.Withdrawn(Optional.of(OURS), "this node is drained");

    @Test
    void aMarkIsReadAsItWasWrittenAndOtherCommentsAreNone() {
        assertThat(RecordOwnerComment.read(RecordOwnerComment.of("node1").text()))
                .isEqualTo(RecordOwnerComment.of("node1"));
        assertThat(RecordOwnerComment.read(
                        RecordOwnerComment.of("node1").leaving(true).text()))
                .isEqualTo(RecordOwnerComment.of("node1").leaving(true));
        assertThat(RecordOwnerComment.read("outrider node=node1 by Ada")
                        .leaving(true)
                        .text())
                .isEqualTo("outrider node=node1 leaving by Ada");
        assertThat(RecordOwnerComment.read("made by outrider node=node1").node())
                .isEmpty();
        assertThat(RecordOwnerComment.read("")).isEqualTo(RecordOwnerComment.NONE);
    }

    @Test
    void anotherTtlIsCorrectedButNotWhereTheProxyHasItsOwn() {
        ZoneRecord slow = new ZoneRecord("a", KEY, OURS, 300, false, RecordOwnerComment.of("node1"));
        assertThat(plan(PRESENT, false, slow).changes())
                .singleElement()
                .satisfies(change -> assertThat(change.purpose()).isEqualTo(Purpose.CORRECT));

        ZoneRecord proxied = new ZoneRecord("a", KEY, OURS, 1, true, RecordOwnerComment.of("node1"));
        RecordSetPlan kept = ZonePlanner.plan(
                        new DesiredRecords("node1", Map.of(KEY, PRESENT), 60, true, false, Set.of()), List.of(proxied))
                .getFirst();
        assertThat(kept.state()).isEqualTo(State.PUBLISHED);
    }

    @Test
    void aRecordWithOurAddressIsTakenOverOnRequestAndNeverFromAnotherNode() {
        ZoneRecord unmarked = record("a", "203.0.113.1", RecordOwnerComment.NONE);
        ZoneRecord others = record("a", "203.0.113.1", RecordOwnerComment.of("node2"));

        assertThat(plan(PRESENT, false, unmarked).state()).isEqualTo(State.REFUSED);
        assertThat(plan(PRESENT, true, unmarked).changes().getFirst().purpose()).isEqualTo(Purpose.ADOPT);
        assertThat(plan(PRESENT, true, others).state()).isEqualTo(State.REFUSED);
        assertThat(plan(PRESENT, true, others).reason()).contains("belongs to node node2");
    }

    @Test
    void aRecordIsAnnouncedBeforeItGoesAndOnlyWhileAnotherStays() {
        ZoneRecord own = record("a", "203.0.113.1", RecordOwnerComment.of("node1"));
        ZoneRecord leaving =
                record("a", "203.0.113.1", RecordOwnerComment.of("node1").leaving(true));
        ZoneRecord other = record("b", "203.0.113.2", RecordOwnerComment.of("node2"));
        ZoneRecord otherLeaving =
                record("b", "203.0.113.2", RecordOwnerComment.of("node2").leaving(true));
        ZoneRecord smaller =
                record("c", "203.0.113.3", RecordOwnerComment.of("node0").leaving(true));

        assertThat(plan(WITHDRAWN, false, own, other).changes().getFirst().purpose())
                .isEqualTo(Purpose.ANNOUNCE);
        assertThat(plan(WITHDRAWN, false, leaving, other).changes().getFirst().purpose())
                .isEqualTo(Purpose.WITHDRAW);
        assertThat(plan(WITHDRAWN, false, own).state()).isEqualTo(State.LAST);
        assertThat(plan(WITHDRAWN, false, own, otherLeaving).state()).isEqualTo(State.LAST);
        assertThat(plan(WITHDRAWN, false, leaving, otherLeaving)
                        .changes()
                        .getFirst()
                        .purpose())
                .isEqualTo(Purpose.STAY);
        assertThat(plan(WITHDRAWN, false, leaving, smaller).state()).isEqualTo(State.WAITING);
        assertThat(plan(WITHDRAWN, false).changes().getFirst().purpose()).isEqualTo(Purpose.RESCUE);
        assertThat(plan(PRESENT, false, leaving).changes().getFirst().purpose()).isEqualTo(Purpose.STAY);
    }

    @Test
    void anUnknownAddressChangesNothing() {
        ZoneRecord own = record("a", "203.0.113.9", RecordOwnerComment.of("node1"));

        assertThat(plan(new DesiredRecord.Unknown("nobody agrees"), true, own).changes())
                .isEmpty();
    }

    @Test
    void proxiesAreDeadAfterTheTimeAndWellAfterTwoGoodAnswers() {
        Duration after = Duration.ofSeconds(30);
        Optional<String> bad = Optional.of("refused");
        LocalProxyHealth health = LocalProxyHealth.UNKNOWN.next(bad, 0, after);
        assertThat(health.next(bad, Duration.ofSeconds(29).toNanos(), after).dead())
                .isEmpty();
        assertThat(health.next(Optional.empty(), 1, after)).isEqualTo(LocalProxyHealth.UNKNOWN);
        LocalProxyHealth dead = health.next(bad, Duration.ofSeconds(30).toNanos(), after);
        assertThat(dead.dead()).contains("refused");
        LocalProxyHealth better = dead.next(Optional.empty(), 0, after);
        assertThat(better.dead()).isPresent();
        assertThat(better.next(bad, 0, after).next(Optional.empty(), 0, after).dead())
                .isPresent();
        assertThat(better.next(Optional.empty(), 0, after).dead()).isEmpty();
    }

    @Test
    void anAddressCountsWhenEnoughSayItAndNoOtherIsSaidAsOften() {
        InetAddress other = InetAddress.ofLiteral("203.0.113.2");
        InetAddress six = InetAddress.ofLiteral("2001:db8::1");

        assertThat(PublicIpQuorum.of(List.of(OURS, OURS, other), RecordType.A, 2))
                .contains(OURS);
        assertThat(PublicIpQuorum.of(List.of(OURS, OURS, other, other), RecordType.A, 2))
                .isEmpty();
        assertThat(PublicIpQuorum.of(List.of(OURS, other), RecordType.A, 2)).isEmpty();
        assertThat(PublicIpQuorum.of(List.of(OURS, OURS, six), RecordType.AAAA, 1))
                .contains(six);
        assertThat(PublicIpQuorum.of(List.of(), RecordType.A, 1)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "10.0.0.1",
                "172.16.0.1",
                "192.168.1.1",
                "127.0.0.1",
                "169.254.1.1",
                "100.64.0.1",
                "0.1.2.3",
                "224.0.0.1",
                "198.18.0.1",
                "255.255.255.255",
                "::1",
                "fe80::1",
                "fd00::1",
                "ff02::1",
                "::"
            })
    void theInternetDoesNotRoute(String address) {
        assertThat(PublicAddressClassifier.isPublic(InetAddress.ofLiteral(address)))
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"203.0.113.5", "100.128.0.1", "172.32.0.1", "2a01:4f8::1", "2001:db8::5"})
    void theInternetRoutes(String address) {
        assertThat(PublicAddressClassifier.isPublic(InetAddress.ofLiteral(address)))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "1, 0.5, 2000",
        "2, 0.5, 4000",
        "5, 0.5, 32000",
        "6, 0.5, 60000",
        "900, 0.5, 60000",
        "1, 0, 1600",
        "1, 1, 2400"
    })
    void failuresAreFollowedByEverLongerRestsOfAMinuteAtMost(int failures, double random, long millis) {
        assertThat(ProviderBackoff.after(failures, Optional.empty(), random)).isEqualTo(Duration.ofMillis(millis));
    }

    @Test
    void whatTheProviderAsksForIsKept() {
        assertThat(ProviderBackoff.after(1, Optional.of(Duration.ofMinutes(5)), 0))
                .isEqualTo(Duration.ofMinutes(5));
        assertThat(ProviderBackoff.after(1, Optional.of(Duration.ofMinutes(5)), 1))
                .isEqualTo(Duration.ofSeconds(302));
        assertThat(ProviderBackoff.after(9, Optional.of(Duration.ofSeconds(1)), 0.5))
                .isEqualTo(Duration.ofMinutes(1));
    }

    @Test
    void aRecordOfAnotherNodeThatIsProxiedOtherwiseIsToldSinceItDecidesForAllOfItsName() {
        ZoneRecord own = record("a", "203.0.113.1", RecordOwnerComment.of("node1"));
        InetAddress theirs = InetAddress.ofLiteral("203.0.113.2");
        ZoneRecord proxied = new ZoneRecord("b", KEY, theirs, 1, true, RecordOwnerComment.of("node2"));
        ZoneRecord elsewhere = new ZoneRecord(
                "b", new RecordKey("api.example.org", RecordType.A), theirs, 1, true, RecordOwnerComment.of("node2"));

        assertThat(plan(PRESENT, false, own, proxied).state().isRight()).isFalse();
        assertThat(plan(PRESENT, false, own, proxied).reason()).contains("the record of node2 is proxied");
        assertThat(plan(PRESENT, false, own, elsewhere).state()).isEqualTo(State.PUBLISHED);
        assertThat(plan(WITHDRAWN, false, own, elsewhere).state()).isEqualTo(State.LAST);
    }

    @Test
    void aNameThatIsACnameGetsNoAddress() {
        RecordSetPlan plan = plan(PRESENT, false);

        assertThat(plan.beside(Set.of(KEY.name())).state()).isEqualTo(State.REFUSED);
        assertThat(plan.beside(Set.of("api.example.org"))).isEqualTo(plan);
    }

    @Test
    void aDeadPeersRecordIsAnnouncedBeforeItGoes() {
        ZoneRecord own = record("a", "203.0.113.1", RecordOwnerComment.of("node1"));
        DesiredRecords wanted = new DesiredRecords("node1", Map.of(KEY, PRESENT), 60, false, false, Set.of("node2"));
        Function<RecordOwnerComment, Purpose> next =
                mark -> ZonePlanner.plan(wanted, List.of(own, record("b", "203.0.113.2", mark)))
                        .getFirst()
                        .changes()
                        .getFirst()
                        .purpose();

        assertThat(next.apply(RecordOwnerComment.of("node2"))).isEqualTo(Purpose.ANNOUNCE_PEER);
        assertThat(next.apply(RecordOwnerComment.of("node2").leaving(true))).isEqualTo(Purpose.WITHDRAW_PEER);
    }
}
